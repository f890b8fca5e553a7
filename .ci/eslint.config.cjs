// The rules for JavaScript. .ci/lint applies them from the root of the repository, and puts these packages on NODE_PATH.
const js = require('@eslint/js');
const globals = require('globals');

const BROWSER = ['console/src/main/resources/**', 'docs/assets/**'];

module.exports = [
  js.configs.recommended,
  { files: BROWSER, languageOptions: { globals: globals.browser } },
  { ignores: BROWSER, languageOptions: { globals: globals.node } },
];
