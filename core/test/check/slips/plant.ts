/** Plants the slips that people make while they type YAML, and judges what `check` does about one. */
import { parseAllDocuments } from 'yaml';
import { LineIndex } from '#core/base/text/tree/lines';
import { check } from '#core/index';

export type Files = Readonly<Record<string, string>>;

export interface Slip {
  readonly kind: string;
  /** The line of the slip, from 0. */
  readonly line: number;
  readonly text: string;
}

const swapped = (word: string) => {
  const at = [...word].findIndex(
    (letter, index) => index > 0 && letter !== word[index + 1] && /^[a-z]{2}/i.test(word.slice(index)),
  );
  return at < 0 ? word : word.slice(0, at) + word.charAt(at + 1) + word.charAt(at) + word.slice(at + 2);
};

const wordSlips: Readonly<Record<string, (word: string) => string>> = {
  'letter case': (word) =>
    /[A-Z]/.test(word) ? word.toLowerCase() : word.charAt(0).toUpperCase() + word.slice(1),
  plural: (word) => (word.endsWith('s') ? word.slice(0, -1) : word.replace(/[a-z]$/i, '$&s')),
  'swapped letters': swapped,
};

/** Any name is right below these keys, so the file cannot reveal a slip in one. */
const freeMaps = /^(nodeSelector|matchLabels|annotations|topology|volumeAttributes|storeLabels)$/;

/** The values of these keys come from a fixed list, or must agree with other lines. */
const closedValues =
  /^(kind|zone|survive|(replication\.)?(isolation-level|location-labels)|log\.level|topologyKey|configUpdateStrategy|pvReclaimPolicy|operator|effect|externalTrafficPolicy)$/;

/** The labels of a plan file mean the same in any letter case. */
const isPlannedLabel = (source: string, index: number) => /\{ labels: \{[^}]*$/.test(source.slice(0, index));

const indentOf = (line: string) => line.search(/\S/);
const isContent = (line: string) => /^\s*[^\s#]/.test(line) && !line.startsWith('---');

/** Returns the slips that one line of a healthy text can get, and that change its meaning. `isDrawn` picks among them. */
export function slipsIn(text: string, isDrawn: () => boolean): Slip[] {
  const lines = text.split('\n');
  const meaning = meaningOf(text);
  const slips = lines.flatMap((source, line) => {
    if (!isContent(source)) return [];
    const above = linesAbove(lines, line);
    const parent = /([\w.-]+):/.exec(above[0] ?? '')?.[1] ?? '';
    const isToml = above.some((one) => /: *\|/.test(one));
    const rewritten = [
      ...(isToml ? [] : punctuationSlips(source)),
      ...namesIn(source, parent, isToml).flatMap(({ index, 0: word }) =>
        Object.entries(wordSlips)
          .filter(([kind]) => kind !== 'letter case' || !isPlannedLabel(source, index))
          .map(
            ([kind, slip]) =>
              [kind, source.slice(0, index) + slip(word) + source.slice(index + word.length)] as const,
          ),
      ),
    ].map(([kind, wrong]) => ({ kind, line, text: lines.with(line, wrong).join('\n') }));
    return isToml ? rewritten : [...rewritten, ...indentationSlips(lines, line)];
  });
  const distinct = new Map(slips.map((slip) => [slip.text, slip]));
  return [...distinct.values()].filter((slip) => isDrawn() && meaningOf(slip.text) !== meaning);
}

/** Returns the lines of the keys above a line, the nearest first. */
function linesAbove(lines: readonly string[], line: number): string[] {
  let indent = indentOf(lines[line] ?? '');
  return lines
    .slice(0, line)
    .reverse()
    .filter((one) => {
      if (!isContent(one) || indentOf(one) >= indent) return false;
      indent = indentOf(one);
      return true;
    });
}

function punctuationSlips(source: string): (readonly [string, string])[] {
  const code = source.replace(/ #.*/, '');
  const colons = [...code.matchAll(/: (?=\S)/g)].map(({ index }) => index);
  const withColon = (at: number, typed: string) => source.slice(0, at) + typed + source.slice(at + 2);
  return [
    ['missing space', source.replace(/^( *-) /, '$1')],
    [
      'missing space',
      colons.length > 1 ? source.replace(/\{.*\}/, (map) => map.replaceAll(': ', ':')) : source,
    ],
    ...colons.map((at) => ['missing space', withColon(at, ':')] as const),
    ['= for :', colons.length > 1 ? source.replace(/\{.*\}/, (map) => map.replaceAll(': ', '=')) : source],
    ...colons.flatMap((at) => ['=', ' = '].map((typed) => ['= for :', withColon(at, typed)] as const)),
  ];
}

/** Returns the keys and values of a line whose spelling the format or the other lines decide. */
function namesIn(source: string, parent: string, isToml: boolean): RegExpExecArray[] {
  if (freeMaps.test(parent)) return [];
  const code = source.replace(/ #.*/, '');
  const keys = [
    ...code.matchAll(isToml ? /(?<=^ *\[?)[a-z][\w.-]*/g : /(?<![\w./-])[a-z][\w.-]*(?=:( |$))/gi),
  ];
  const values = [...code.matchAll(/(?<![\w./-])[a-z][\w./-]*(?![\w./:-]| =)/gi)].filter(({ index }) =>
    closedValues.test([...code.slice(0, index).matchAll(/([\w.-]+)(?::| =) /g)].at(-1)?.[1] ?? parent),
  );
  return [...keys, ...values];
}

/** Moves a line by one level, alone and with the lines below it that belong to it. */
function indentationSlips(lines: readonly string[], line: number): Slip[] {
  const source = lines[line] ?? '';
  const isInside = (one: string) =>
    !isContent(one) ||
    indentOf(one) > indentOf(source) ||
    (indentOf(one) === indentOf(source) && /^ *- /.test(one) && !/^ *- /.test(source));
  const length = lines.slice(line + 1).findIndex((one) => !isInside(one) || one.startsWith('---'));
  const ends = [line + 1, length < 0 ? lines.length : line + 1 + length];
  const moved = (end: number, move: (one: string) => string) =>
    lines.map((one, index) => (index >= line && index < end && isContent(one) ? move(one) : one)).join('\n');
  return ends.flatMap((end) => [
    { kind: 'one level too many', line, text: moved(end, (one) => `  ${one}`) },
    ...(indentOf(source) < 2
      ? []
      : [{ kind: 'one level too few', line, text: moved(end, (one) => one.slice(2)) }]),
  ]);
}

/** Returns a text's data as `yaml` reads it. The order of keys and the layout of embedded TOML do not count. */
export function meaningOf(text: string): string | undefined {
  const documents = parseAllDocuments(text, { schema: 'failsafe', logLevel: 'silent' });
  if (documents.some(({ errors }) => errors.length > 0)) return undefined;
  return JSON.stringify(
    documents.map((document) => document.toJS({ maxAliasCount: -1 })),
    (_, value: unknown) => {
      if (typeof value === 'string') return value.includes('\n') ? value.replace(/[\s"]/g, '') : value;
      const isMap = typeof value === 'object' && value !== null && !Array.isArray(value);
      return isMap ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
    },
  );
}

/** Returns a text's values by their paths. TiUP takes `a.b: 1` and `a: { b: 1 }` for the same setting. */
function dottedValuesOf(text: string): string {
  const flat = (value: unknown, path: string): string[] =>
    typeof value === 'object' && value !== null && Object.keys(value).length > 0
      ? Object.entries(value).flatMap(([key, inner]) => flat(inner, `${path}.${key}`))
      : [`${path}: ${JSON.stringify(value)}`];
  return flat(JSON.parse(meaningOf(text) ?? 'null'), '')
    .sort()
    .join('\n');
}

/** Returns the warnings and errors of all files. */
export function findingsOf(files: Files) {
  const checked = check(Object.entries(files).map(([path, text]) => ({ path, text })));
  return (checked.ok ? checked.result.files : []).flatMap(({ path, findings }) =>
    findings.flatMap((finding) => (/error|warning/.test(finding.severity) ? { path, ...finding } : [])),
  );
}

type Found = ReturnType<typeof findingsOf>[number];

export function fixed(files: Files, { edits }: Found['fixes'][number]): Files {
  const edited = { ...files };
  for (const { path, range, newText } of edits.toReversed()) {
    const lines = new LineIndex(files[path] ?? '');
    const text = edited[path] ?? '';
    edited[path] = text.slice(0, lines.offset(range.start)) + newText + text.slice(lines.offset(range.end));
  }
  return edited;
}

export interface Outcome {
  /** `mended` means that the first mark on the slip's line has a first fix that gives the original's meaning back. */
  readonly result: 'mended' | 'unseen' | 'marked elsewhere' | 'no fix' | 'other fix';
  /** The title of a first fix after which the slip is still there, and no finding shows it. */
  readonly hidingFix: string | undefined;
  readonly findings: readonly Found[];
}

/** Judges the findings that the slip adds to the `known` ones of the healthy files. */
export function outcomeOf(healthy: Files, path: string, slip: Slip, known: readonly Found[]): Outcome {
  const isKnown = ({ code, range }: Found) =>
    known.some((one) => one.code === code && one.range.start.line === range.start.line);
  // A fix may move lines, so the findings after it are only counted.
  const looksHealthy = (files: Files) => findingsOf(files).length <= known.length;
  const files = { ...healthy, [path]: slip.text };
  const isRestored = (edited: Files, read = meaningOf) =>
    Object.keys(edited).every(
      (name) => edited[name] === healthy[name] || read(edited[name] ?? '') === read(healthy[name] ?? ''),
    );
  const isEquivalent = (fix: Found['fixes'][number]) => {
    const edited = fixed(files, fix);
    // If two spellings of a value occur once each, nothing shows which is the right one.
    const [, from, to] = /^Change (\S+) to (\S+)$/.exec(fix.title) ?? [];
    const isTie =
      from !== undefined && to !== undefined && [from, to].every((one) => slip.text.split(one).length === 2);
    return isRestored(
      isTie ? { ...edited, [path]: (edited[path] ?? '').replaceAll(to, from) } : edited,
      dottedValuesOf,
    );
  };
  const findings = findingsOf(files).filter((one) => !isKnown(one));
  const mark = findings.find((one) => one.path === path && one.range.start.line === slip.line);
  const hidingFix = findings
    .flatMap(({ fixes }) => fixes.slice(0, 1))
    .find(
      (fix) => !isRestored(fixed(files, fix)) && !isEquivalent(fix) && looksHealthy(fixed(files, fix)),
    )?.title;
  const [fix] = mark?.fixes ?? [];
  if (fix) return { result: isRestored(fixed(files, fix)) ? 'mended' : 'other fix', hidingFix, findings };
  return {
    result: mark ? 'no fix' : findings.length > 0 ? 'marked elsewhere' : 'unseen',
    hidingFix,
    findings,
  };
}
