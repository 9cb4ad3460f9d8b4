import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    rules: {
      curly: 'error',
      eqeqeq: 'error',
      'no-var': 'error',
      'object-shorthand': 'error',
      'prefer-const': 'error',
      'prefer-template': 'error',
    },
  },
  { files: ['**/resources/page/**'], languageOptions: { globals: { ...globals.browser, ...globals.worker } } },
  { files: ['.ci/**', 'examples/**', 'checks/**', 'verification/orchestrators/**', '**/*.test.js'], languageOptions: { globals: globals.node } },
  { files: ['deploy/k6/**'], languageOptions: { globals: { __ENV: 'readonly', console: 'readonly', crypto: 'readonly' } } },
  { files: ['examples/**/public/**'], languageOptions: { globals: globals.browser } },
  // What a reader of an example is to fill in names what it will get.
  { files: ['examples/**'], rules: { 'no-unused-vars': ['error', { args: 'none' }] } },
];
