/** Finds and reads acceptance cases. `server/test/acceptance/README.md` describes their format. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Ajv from 'ajv';
import { type GeneratorName, generators } from './generators';

export const ownCases = 'server/test/acceptance';
export const caseFile = 'case.json';
export const screensFile = 'screens.txt';

/** What a case may store besides its first screens: the whole answers, the Chinese screens, or what an editor shows. */
const extraScreens = ['all', 'zh-cn', 'editor'] as const;
type ExtraScreen = (typeof extraScreens)[number];

export const severities = ['hint', 'information', 'warning', 'error'] as const;
export type Severity = (typeof severities)[number];

export interface Case {
  readonly asks: string;
  readonly because: string;
  /** Inputs that are too large to commit: the generator of each path. */
  readonly generate?: Readonly<Record<string, GeneratorName>>;
  readonly alsoStores?: readonly ExtraScreen[];
  readonly runs: readonly Run[];
}

export interface Run {
  readonly args: readonly string[];
  readonly exit?: number | readonly number[];
  readonly text?: boolean;
  readonly seconds?: number;
  readonly expect?: readonly Expectation[];
}

export type Expectation = ValueExpectation | FindingExpectation;

/** Both ends belong to the interval, and null leaves an end open. */
export type Interval = readonly [low: number | null, high: number | null];

/** Has exactly one of `is`, `near`, `between`, `says`, `exists` and `count`. */
export interface ValueExpectation {
  readonly path: string;
  readonly sum?: boolean;
  readonly is?: unknown;
  readonly near?: number;
  readonly by?: number;
  readonly percent?: number;
  readonly between?: Interval;
  readonly says?: string;
  readonly exists?: boolean;
  readonly count?: number | Interval;
}

export interface FindingExpectation {
  readonly finding: {
    readonly file?: string;
    readonly line?: string;
    readonly from?: Severity;
    readonly to?: Severity;
    readonly says?: string;
  };
  readonly exists?: boolean;
}

const [text, number, flag] = [{ type: 'string' }, { type: 'number' }, { type: 'boolean' }];
const listOf = (items: object) => ({ type: 'array', items });
const interval = { ...listOf({ ...number, nullable: true }), minItems: 2, maxItems: 2 };
const severity = { enum: severities };
/** Refuses other keys, because a misspelt key would check nothing. */
const only = (properties: object, ...required: string[]) => ({
  type: 'object',
  properties,
  required,
  additionalProperties: false,
});

const comparisons = {
  is: {},
  near: number,
  between: interval,
  says: text,
  exists: flag,
  count: { anyOf: [number, interval] },
};
const valueExpectation = {
  ...only({ path: text, sum: flag, by: number, percent: number, ...comparisons }, 'path'),
  oneOf: Object.keys(comparisons).map((key) => ({ required: [key] })),
};
const finding = only({ file: text, line: text, from: severity, to: severity, says: text });
const run = only(
  {
    args: listOf(text),
    exit: { anyOf: [number, listOf(number)] },
    text: flag,
    seconds: number,
    expect: listOf({ anyOf: [valueExpectation, only({ finding, exists: flag }, 'finding')] }),
  },
  'args',
);
const generate = { type: 'object', additionalProperties: { enum: Object.keys(generators) } };
const alsoStores = listOf({ enum: extraScreens });
const runs = { ...listOf(run), minItems: 1 };

const ajv = new Ajv();
const isCase = ajv.compile<Case>(
  only({ asks: text, because: text, generate, alsoStores, runs }, 'asks', 'because', 'runs'),
);

/** Parses the text of a `case.json`. Throws if it does not have the format. */
export function parseCase(json: string): Case {
  const value: unknown = JSON.parse(json);
  if (isCase(value)) return value;
  throw new Error(ajv.errorsText(isCase.errors, { dataVar: caseFile }));
}

export function readCase(folder: string): Case {
  return parseCase(readFileSync(join(folder, caseFile), 'utf8'));
}

/** Returns the folder itself if it is a case, and otherwise all cases below it, sorted. */
export function caseFolders(folder: string): string[] {
  if (existsSync(join(folder, caseFile))) return [folder];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => caseFolders(join(folder, name)))
    .sort();
}

/** Returns the time after which a run counts as hanging. Beside the editor's tests, a run may get only a fifth of a core. */
export function limitMsOf({ seconds = 60 }: Pick<Run, 'seconds'>): number {
  return 5 * 1000 * seconds;
}
