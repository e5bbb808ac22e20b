/** Turns findings into plain data that can pass between threads, and moves them along with the edits of their files. */

import {
  absolute,
  type Finding,
  type Language,
  type Message,
  message,
  type Place,
  render,
  verbatim,
} from '#core/base';
import { type Analysis, checkFixes } from '#core/check';

interface Span {
  readonly path: string;
  readonly from: number;
  readonly to: number;
}

/** A span with its message or, in a fix, with its new text. */
interface SpanText extends Span {
  readonly text: string;
}

export interface DetachedFinding extends SpanText, Pick<Finding, 'code' | 'severity' | 'manifest'> {
  readonly related: readonly SpanText[];
  readonly replaces?: readonly (Span & Pick<Finding, 'code'>)[];
  readonly fixes: readonly {
    readonly title: string;
    readonly safe: boolean;
    readonly edits: readonly SpanText[];
    readonly alsoAt: readonly Span[];
  }[];
}

/** The findings of the slow rules, with their offsets in `texts`. */
export interface SlowFindings {
  /** The key of the clusters for which they were found. Undefined once an edit has touched one of their places. */
  readonly key: string | undefined;
  readonly findings: readonly DetachedFinding[];
  readonly texts: ReadonlyMap<string, string>;
}

export function textsOf({ files }: Analysis): SlowFindings['texts'] {
  return new Map(files.map(({ path, parsed }) => [path, parsed.text]));
}

/** Returns a finding as plain data, with the checked edits of its fixes. */
export function detachedFinding(finding: Finding, analysis: Analysis, language: Language): DetachedFinding {
  const spanOf = (at: Place): Span => ({ ...absolute(at), path: at.block.path });
  const worded = (one: { at: Place; message: Message }) => ({
    ...spanOf(one.at),
    text: render(one.message, language),
  });
  const fixes = finding.fixes.flatMap((fix) => {
    const changes = checkFixes([{ finding, fix }], analysis);
    if (!changes.ok) return [];
    const edits = changes.result
      .flatMap((change) => change.edits)
      .map(({ at, newText }) => ({ ...spanOf(at), text: newText }));
    return {
      title: render(fix.title, language),
      safe: fix.safe,
      edits,
      alsoAt: (fix.alsoAt ?? []).map(spanOf),
    };
  });
  const { code, severity, related, manifest } = finding;
  const replaces = finding.replaces?.map((one) => ({ ...spanOf(one.at), code: one.code }));
  return {
    ...worded(finding),
    code,
    severity,
    manifest,
    related: related.map(worded),
    fixes,
    ...(replaces && { replaces }),
  };
}

/** The text is an argument, because findings are told apart, and secrets are masked, by their arguments. */
const wholeText = verbatim('{text}');

export function attachedFindings({ findings, texts }: SlowFindings): Finding[] {
  const placeOf = ({ path, from, to }: Span): Place => ({
    block: { path, text: texts.get(path) ?? '', start: 0 },
    from,
    to,
  });
  const worded = (span: SpanText) => ({
    at: placeOf(span),
    message: message(wholeText, { text: span.text }),
  });
  return findings.map(({ code, severity, manifest, related, fixes, replaces, ...span }) => ({
    ...worded(span),
    ...(replaces && { replaces: replaces.map((one) => ({ code: one.code, at: placeOf(one) })) }),
    code,
    severity,
    manifest,
    related: related.map(worded),
    fixes: fixes.map(({ title, safe, edits, alsoAt }) => ({
      title: message(wholeText, { text: title }),
      safe,
      edits: edits.map((edit) => ({ at: placeOf(edit), newText: edit.text })),
      alsoAt: alsoAt.map(placeOf),
    })),
  }));
}

/** Returns the findings at their places in `texts`. Whatever an edit has touched is dropped, and so is the key then. */
export function movedFindings(slow: SlowFindings, texts: SlowFindings['texts']): SlowFindings {
  let { key } = slow;
  const changes = new Map(
    [...slow.texts].map(([path, before]) => [path, changeOf(before, texts.get(path) ?? '')]),
  );
  const moved = <S extends Span>(span: S): S[] => {
    const change = changes.get(span.path);
    if (change === undefined || span.to < change.from) return [span];
    const isAfter = span.from > change.to || (span.from === change.to && span.to > span.from);
    if (isAfter) return [{ ...span, from: span.from + change.growth, to: span.to + change.growth }];
    key = undefined;
    return [];
  };
  const findings = slow.findings.flatMap(moved).map((finding) => ({
    ...finding,
    related: finding.related.flatMap(moved),
    ...(finding.replaces && { replaces: finding.replaces.flatMap(moved) }),
    fixes: finding.fixes.map((fix) => ({
      ...fix,
      edits: fix.edits.flatMap(moved),
      alsoAt: fix.alsoAt.flatMap(moved),
    })),
  }));
  return { key, findings, texts };
}

/** Returns the shortest range of `before` outside which both texts are equal, or undefined if they are equal. */
function changeOf(before: string, after: string) {
  if (before === after) return undefined;
  const growth = after.length - before.length;
  let [from, to] = [0, before.length];
  const isEqual = (start: number, length: number, shift: number) =>
    Math.min(to, to + growth) - from >= length &&
    before.slice(start, start + length) === after.slice(start + shift, start + shift + length);
  // This runs on every keystroke, and comparing long slices is far quicker than comparing their characters.
  const lengths = [4096, 64, 1];
  for (const length of lengths) while (isEqual(from, length, 0)) from += length;
  for (const length of lengths) while (isEqual(to - length, length, growth)) to -= length;
  return { from, to, growth };
}
