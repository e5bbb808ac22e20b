/** Cases of TiDB Operator: a manifest, or the update of one, and what the layers say to it. */

import type { Finding, Severity } from '#core/base/findings/finding';
import type { Json } from '#core/base/text/json/value';
import { sameJson } from '#core/base/text/json/value';
import { parseFile } from '#core/base/text/parse';
import type { MapNode, Place, YamlNode } from '#core/base/text/tree/node';
import { absolute } from '#core/base/text/tree/place';
import { asMap, asSequence, find, resolve } from '#core/base/text/tree/walk';
import { analyse } from '#core/check/analyse';
import { effectiveConfig, effectiveValue } from './operator/defaulting';
import type { CaseResult, Suite } from './suite';

interface OperatorCase {
  readonly id: string;
  readonly op: string;
  readonly manifest: string;
  readonly old_manifest?: string;
  readonly expect: Expectation;
}

interface Expectation {
  readonly ok: boolean;
  readonly errorPath?: string | readonly string[] | null;
  readonly defaults?: Readonly<Record<string, Json>>;
  readonly topic?: string;
  readonly at?: string;
  readonly minSeverity?: Severity;
}

export const operator: Suite = {
  kind: 'cases',
  endings: ['.json'],
  *run({ text }): Iterable<CaseResult> {
    const { cases }: { readonly cases: readonly OperatorCase[] } = JSON.parse(text);
    for (const found of cases) {
      yield runCase(found);
      if (found.expect.defaults !== undefined) yield { ...runDefaults(found), unshipped: 'defaults' };
    }
  },
};

function runCase({ id, op, manifest, old_manifest, expect }: OperatorCase): CaseResult {
  const failed = (expected: string, got: string): CaseResult => ({ id, ok: false, expected, got });
  if (op !== 'create' && op !== 'update') return failed('an operation that is known', op);
  if ((op === 'update') !== (old_manifest !== undefined)) return failed('an old manifest for updates', op);
  const root = rootOf('new.yaml', manifest);
  const old = old_manifest === undefined ? undefined : rootOf('old.yaml', old_manifest);
  if (root === undefined) return failed('a manifest', 'none');
  const findings = findingsOf('new.yaml', manifest, old_manifest);
  const refusals = findings.filter(isRefusal);
  const got = refusals.map(({ upstreamPath }) => upstreamPath ?? '').join(', ');
  if ((refusals.length === 0) !== expect.ok) {
    return failed(expect.ok ? 'accepted' : `refused at ${expect.errorPath}`, got === '' ? 'accepted' : got);
  }
  for (const path of paths(expect.errorPath)) {
    if (!refusals.some(({ upstreamPath }) => upstreamPath?.startsWith(path))) return failed(path, got);
  }
  return judgeTopic(id, expect, {
    root,
    old,
    findings,
    ...(old_manifest === undefined ? {} : { old_manifest }),
  });
}

/** The cases have the webhook on. It is off by default, so `check` only warns of what it refuses. */
function isRefusal({ code, severity, upstreamPath }: Finding): boolean {
  return (
    upstreamPath !== undefined &&
    (severity === 'error' || code === 'operator/webhook' || code === 'operator/update')
  );
}

function runDefaults({ id, manifest, expect }: OperatorCase): CaseResult {
  const root = rootOf('new.yaml', manifest);
  for (const [path, wanted] of Object.entries(expect.defaults ?? {})) {
    const value = (root && effectiveAt(root, path)) ?? null;
    if (!sameJson(value, wanted))
      return { id, ok: false, expected: `${path} = ${JSON.stringify(wanted)}`, got: JSON.stringify(value) };
  }
  return { id, ok: true };
}

function paths(expected: string | readonly string[] | null | undefined): readonly string[] {
  if (expected === null || expected === undefined) return [];
  return typeof expected === 'string' ? [expected] : expected;
}

/** `A:B` is the key B of the configuration at A. */
function effectiveAt(root: MapNode, path: string): Json | undefined {
  const [outer = '', key] = path.split(':');
  return key === undefined ? effectiveValue(root, outer) : effectiveConfig(root, outer, key);
}

interface Update {
  readonly root: MapNode;
  readonly old: MapNode | undefined;
  readonly findings: readonly Finding[];
  readonly old_manifest?: string;
}

const severities: readonly Severity[] = ['hint', 'information', 'warning', 'error'];

function judgeTopic(id: string, expect: Expectation, update: Update): CaseResult {
  const { topic, at, minSeverity = 'hint' } = expect;
  if (topic === undefined) return { id, ok: true };
  const { root, old } = update;
  const told = update.findings.filter((finding) => finding.topic === topic);
  const where = [valueAt(root, at ?? ''), valueAt(old, at ?? '')].filter((node) => node !== undefined);
  const severe = ({ severity }: Finding) => severities.indexOf(severity) >= severities.indexOf(minSeverity);
  // What an update removes has its place in the old file, as a related place.
  const placesOf = (finding: Finding) => [
    finding.at,
    ...finding.related.map((one) => one.at).filter(({ block }) => block.path === 'old.yaml'),
  ];
  const isThere = (place: Place) => where.some((node) => inside(place, node));
  if (!told.some((finding) => severe(finding) && placesOf(finding).some(isThere))) {
    const got = told.map((finding) => `${finding.severity} at ${absolute(finding.at).from}`).join(', ');
    return { id, ok: false, expected: `${topic} in ${at}`, got: got === '' ? 'nothing' : got };
  }
  const before = update.old_manifest;
  const already = before !== undefined && findingsOf('old.yaml', before).some((f) => f.topic === topic);
  return already
    ? { id, ok: false, expected: `no ${topic} in the old manifest`, got: 'one' }
    : { id, ok: true };
}

/** What `check` reports; for an update, with the old manifest as its base. */
function findingsOf(path: string, text: string, old?: string): readonly Finding[] {
  const files =
    old === undefined
      ? [{ path, text }]
      : [
          { path, text: `${text}\n# regionwise: base=old.yaml\n` },
          { path: 'old.yaml', text: old },
        ];
  return analyse(files, { language: 'en' }).byFile.get(path) ?? [];
}

function rootOf(path: string, text: string): MapNode | undefined {
  return asMap(parseFile(path, text).documents[0]?.root);
}

function valueAt(root: MapNode | undefined, path: string): YamlNode | undefined {
  const steps = path.split(/[.[\]]+/).filter((step) => step !== '');
  return steps.reduce<YamlNode | undefined>((node, step) => {
    const found = resolve(node);
    return found?.kind === 'sequence'
      ? asSequence(found)?.items[Number(step)]
      : find(asMap(found), step)?.value;
  }, root);
}

/** Both files are parsed twice, so that places are compared by file and offset. */
function inside(place: Place, node: YamlNode): boolean {
  const [inner, outer] = [absolute(place), absolute(node)];
  return place.block.path === node.block.path && inner.from >= outer.from && inner.to <= outer.to;
}
