// Writes src/generated.ts from openapi.yaml. With --check, it fails if that file is out of date.

import { readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import openapiTS, { astToString } from 'openapi-typescript';
import ts from 'typescript';

const SOURCE = '../../services/frontend/src/main/resources/toystore/frontend/openapi.yaml';
const TARGET = 'src/generated.ts';

const types = astToString(
  await openapiTS(pathToFileURL(SOURCE), {
    // A request may leave out a field that has a default.
    defaultNonNullable: false,
    transform: (schema) =>
      'x-money' in schema ? ts.factory.createTypeReferenceNode('Money') : undefined,
  }),
);

// The client recognizes money by the name of its field, so no other field may have such a name.
const fields = [...types.matchAll(/^ +(\w+)\??: (.*)$/gm)].map(([, name = '', type = '']) => ({
  name,
  type,
}));
const moneySchemas = fields.filter(({ name, type }) => /^[A-Z]/.test(name) && type === 'Money;');
const moneyTypes = [
  'Money;',
  ...moneySchemas.map(({ name }) => `components["schemas"]["${name}"];`),
];
const names = new Set(
  fields
    .filter(({ name, type }) => /^[a-z]/.test(name) && moneyTypes.includes(type))
    .map((f) => f.name),
);
const ambiguous = fields.find(({ name, type }) => names.has(name) && !moneyTypes.includes(type));
if (ambiguous) {
  throw new Error(`the field ${ambiguous.name} is money (x-money) in only some schemas`);
}

const allNames = [...new Set(fields.map((f) => f.name).filter((name) => /^[a-z]/.test(name)))];
allNames.sort();

// Each type of the feed is also the name of an event in its stream.
const eventNames = fields
  .filter(({ name }) => name === 'event')
  .flatMap(({ type }) => type.match(/(?<=")[\w.]+(?=")/g) ?? []);

const text = `// Generated from openapi.yaml by "npm run generate". Do not edit.

import type { Money } from './money.ts';

export const moneyFields: ReadonlySet<string> = new Set(${JSON.stringify([...names].sort())});

export const fieldNames: ReadonlySet<string> = new Set(${JSON.stringify(allNames)});

export const eventNames: ReadonlySet<string> = new Set(${JSON.stringify([...new Set(eventNames)].sort())});

${types}`;

if (!process.argv.includes('--check')) {
  writeFileSync(TARGET, text);
} else if (readFileSync(TARGET, 'utf8') !== text) {
  process.stderr.write(`${TARGET} differs from openapi.yaml\n  try: npm run generate\n`);
  process.exitCode = 1;
}
