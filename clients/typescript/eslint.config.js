import js from '@eslint/js';
import ts from 'typescript-eslint';

const nodeTest = { from: 'package', package: 'node:test', name: ['suite', 'test'] };

export default [
  { ignores: ['dist', 'src/generated.ts'] },
  js.configs.recommended,
  ...ts.configs.recommendedTypeChecked,
  {
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      '@typescript-eslint/no-floating-promises': ['error', { allowForKnownSafeCalls: [nodeTest] }],
    },
  },
  { files: ['**/*.js'], ...ts.configs.disableTypeChecked },
];
