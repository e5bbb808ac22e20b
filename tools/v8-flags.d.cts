export const v8Flags: Readonly<Record<'tool' | 'quickTests' | 'slowTests' | 'startedByTest', readonly string[]>>;
