/** The rules behind the findings. Each file is one rule. `docs/rules` has its reason and its examples. */

export { catalogue } from './catalogue';
export { describedBy, documented } from './documented';
