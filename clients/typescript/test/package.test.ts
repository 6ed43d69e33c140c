import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { frontEnd, HOME, PACKAGE, reply } from './support.ts';

const PROGRAM = `
new client.ToyStore(ADDRESS, { timeoutMs: 60_000 }).product('Tux').then((product) => {
  // @ts-expect-error The types have come with the package.
  const wrong: number = product.price;
  console.log(client.toCents(product.price));
});`;

function blocksIn(text: string): string[] {
  return [...text.matchAll(/^```(?:ts|typescript)\n(.*?)^```$/gms)].map(([, code = '']) => code);
}

function blocksOf(document: string): string[] {
  return blocksIn(readFileSync(HOME + document, 'utf8'));
}

/** The examples in the manual of the last release, or none without the project's history. */
function releasedBlocks(): string[] {
  const changelog = readFileSync(`${HOME}docs/changelog.md`, 'utf8');
  const commit = /^\| [\d.]+ \| ([\da-f]{8,}) \|/m.exec(changelog)?.[1];
  assert.ok(commit);
  const page = spawnSync('git', ['show', `${commit}:docs/reference/typescript.md`], {
    cwd: HOME,
    encoding: 'utf8',
  });
  return page.status === 0 ? blocksIn(page.stdout) : [];
}

test('the packed client works elsewhere as an ES module, as CommonJS and in bundles, and the documents compile', async (t) => {
  const project = mkdtempSync(join(tmpdir(), 'toystore-user-'));
  t.after(() => rmSync(project, { recursive: true }));
  const run = async (cwd: string, program: string, ...args: string[]) => {
    const { stdout } = await promisify(execFile)(program, args, { cwd }).catch(
      (failed: Error & { stdout: string }) => assert.fail(failed.message + failed.stdout),
    );
    return stdout.trim();
  };
  await run(PACKAGE, 'npm', 'pack', '--pack-destination', project);
  const { name, version } = JSON.parse(readFileSync(`${PACKAGE}package.json`, 'utf8')) as Record<
    string,
    string
  >;
  writeFileSync(join(project, 'package.json'), '{}');
  await run(
    project,
    'npm',
    'install',
    '--prefix',
    project,
    '--offline',
    '--no-audit',
    `./${name}-${version}.tgz`,
  );

  const front = await frontEnd(t, reply(200, '{"data":{"price":15.99}}'));
  const program = PROGRAM.replace('ADDRESS', `'${front.url}'`);
  const files: Record<string, string> = {
    'esm.mts': `import { ToyStore, toCents } from '${name}';\nconst client = { ToyStore, toCents };${program}`,
    'cjs.cts': `import client = require('${name}');${program}`,
    // What the examples in the documents take for granted.
    'given.d.ts': `declare const store: import('${name}').ToyStore;
      declare module 'node:fs' { function readFileSync(path: string): Uint8Array; }
      declare const process: { env: Record<string, string | undefined> };`,
  };
  const documents = ['docs/reference/typescript.md', 'clients/typescript/README.md'];
  const examples = [...documents.flatMap(blocksOf), ...releasedBlocks()];
  assert.ok(examples.includes(readFileSync(`${PACKAGE}example/first-sale.ts`, 'utf8')));
  examples.forEach((code, i) => (files[`document-${i}.mts`] = code));
  Object.entries(files).forEach(([file, code]) => writeFileSync(join(project, file), code));

  // This project lacks the types of Node.js, so the package's own types must not need them.
  const tsc = `${PACKAGE}node_modules/@typescript/native/bin/tsc`;
  const options = ['--strict', '--skipDefaultLibCheck', '--module', 'nodenext'];
  await run(project, 'node', tsc, ...options, ...Object.keys(files));
  assert.equal(await run(project, 'node', 'esm.mjs'), '1599n');
  assert.equal(await run(project, 'node', 'cjs.cjs'), '1599n');

  // With two copies of a class, `instanceof` would fail.
  writeFileSync(
    join(project, 'required.cjs'),
    `exports.StoreError = require('${name}').StoreError;`,
  );
  writeFileSync(
    join(project, 'both.mjs'),
    `import './esm.mjs'; import { StoreError } from '${name}'; import other from './required.cjs';
    console.log(StoreError === other.StoreError);`,
  );
  assert.equal(await run(project, 'node', 'both.mjs'), 'true\n1599n');
  for (const format of ['esm', 'cjs'] as const) {
    const outfile = join(project, format === 'esm' ? 'bundle.mjs' : 'bundle.cjs');
    const entryPoints = [join(project, 'both.mjs')];
    await build({ entryPoints, outfile, format, bundle: true, minify: true, platform: 'node' });
    assert.equal(await run(project, 'node', outfile), 'true\n1599n');
  }
});
