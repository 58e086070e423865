// CommonJS, because only require() finds the packages through NODE_PATH.
const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  {
    files: ['webroot/**/*.{js,mjs}'],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ['src/main/npm/*.js', 'examples/node/*.js', 'src/test/resources/packages/*.mjs'],
    languageOptions: { globals: globals.node },
  },
  {
    rules: {
      eqeqeq: ['error', 'smart'],
      'no-eval': 'error',
      'no-nested-ternary': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
];
