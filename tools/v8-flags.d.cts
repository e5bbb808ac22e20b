export const v8Flags: Readonly<Record<'tool' | 'slowTests' | 'startedByTest', readonly string[]>>;
