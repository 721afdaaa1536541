import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  { linterOptions: { reportUnusedDisableDirectives: "error" } },
  // Resources are served to browsers. Everything else runs in Node.js.
  { files: ["**/src/main/resources/**"], languageOptions: { globals: globals.browser } },
  { ignores: ["**/src/main/resources/**"], languageOptions: { globals: globals.node } },
  // Browser tests also contain functions that run in the page.
  { files: ["**/src/test/browser/**"], languageOptions: { globals: globals.browser } },
];
