/** Exports the rules behind the findings. Each rule has its own file, and a page with examples in `docs/rules`. */

export { catalogue } from './catalogue';
export { documentedRules, findDocumentedRule } from './documented';
