/** The key of those `warnings` of a result that do not bear on its question, and wait for `--all`. No JSON has it. */
export const sideWarnings = Symbol('sideWarnings');
