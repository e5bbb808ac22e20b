/** The rules behind the findings. Each file is one rule with its reason, its examples and its check. */

export { catalogue } from './catalogue';
export { describedBy, documented } from './documented';
export { valueSlip } from './labels/value-slip';
export { followsVerdict, missedBesides } from './plan/judged';
