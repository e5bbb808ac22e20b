import type { Finding } from '../../base/findings/finding';
import { syntaxFinding } from '../../base/findings/syntax';
import type { ParsedFile, ScalarNode, YamlNode } from '../../base/text/tree/node';
import { isSql } from '../../base/text/yaml/directives';
import { isGenerated, mayHaveTemplate } from '../../base/text/yaml/templates';
import type { Cluster, DocumentKind } from '../cluster/cluster';
import type { RuleFile } from '../cluster/placement';
import { checkAutoscalers } from './operator/autoscalers';
import { detectTidbClusters } from './operator/detect';
import { checkGroup } from './operator/group';
import { readGroups } from './operator/groups/cluster';
import { groupObjects } from './operator/groups/objects';
import { isLeftOut, judgeManifest } from './operator/judge';
import { unknownKinds } from './operator/kind';
import { readTidbCluster } from './operator/tidb-cluster';
import { detectRules } from './pd/rules/detect';
import { readRules } from './pd/rules/read';
import { isPlan } from './plan/detect';
import type { Plan } from './plan/plan';
import { readPlan } from './plan/read';
import { isScenario, readScenario } from './scenario/read';
import type { Scenario } from './scenario/scenario';
import { isSettings, readSettings } from './settings/read';
import type { Settings } from './settings/settings';
import { withShownComments } from './shown';
import { readSql, type SqlFile } from './sql/read';
import { detectTopology } from './tiup/detect';
import { checkTopology } from './tiup/shape/topology';
import { readTopology } from './tiup/topology';

/** The result of reading a file: its kind, its clusters, and the findings about its structure. */
export interface ReadResult {
  readonly kind: DocumentKind;
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
  /** Only for the kind `plan`. */
  readonly plan?: Plan;
  /** Only for the kind `scenario`. */
  readonly scenario?: Scenario;
  /** Only for the kind `settings`. */
  readonly settings?: Settings;
  /** The placement rules. Only for the kind `pd-json`. */
  readonly rules?: RuleFile;
  /** Only for the kind `sql`. */
  readonly sql?: SqlFile;
}

/** Reads a parsed file. The content decides its kind, except for settings. An unrelated file has the kind `none`. */
export function readParsed(parsed: ParsedFile): ReadResult {
  const read = readWritten(parsed);
  const quoted = read.clusters.length === 0 ? [] : quotedTemplates(parsed);
  const clusters = read.clusters.map((cluster) => withShownComments(cluster, parsed));
  // The running cluster has the fields that an import could not see.
  const isPodSpecUnseen = clusters.some(({ shown }) => shown?.unseen.has('pod-spec'));
  const findings = isPodSpecUnseen ? read.findings.filter((finding) => !isLeftOut(finding)) : read.findings;
  return {
    ...read,
    clusters: isGenerated(parsed.text) ? clusters.map(asFragment) : clusters,
    findings: quoted.length === 0 ? findings : [...findings, ...quoted],
  };
}

function asFragment(cluster: Cluster): Cluster {
  return { ...cluster, fragment: true, missing: [...cluster.missing, '{{ … }}'] };
}

function readWritten(parsed: ParsedFile): ReadResult {
  if (isSettings(parsed.path)) {
    const { settings, findings } = readSettings(parsed);
    return { kind: 'settings', clusters: [], findings, settings };
  }
  if (isSql(parsed.path)) {
    const { file, findings, isOurs } = readSql({ path: parsed.path, text: parsed.text, start: 0 });
    return { kind: isOurs ? 'sql' : 'none', clusters: [], findings, ...(isOurs ? { sql: file } : {}) };
  }
  for (const document of parsed.documents) {
    const detected = detectTopology(document.root, parsed);
    if (detected === undefined) continue;
    return {
      kind: detected.kind,
      clusters: [readTopology(parsed, detected, document.place)],
      findings: checkTopology(parsed, document, detected),
    };
  }
  if (isPlan(parsed)) {
    const { plan, findings } = readPlan(parsed);
    return { kind: 'plan', clusters: [], findings, plan };
  }
  if (isScenario(parsed)) {
    const { scenario, findings } = readScenario(parsed);
    return { kind: 'scenario', clusters: [], findings, scenario };
  }
  const root = parsed.documents[0]?.root;
  const shape = detectRules(root);
  if (root !== undefined && shape !== undefined) {
    const { file, findings } = readRules(parsed.path, root, shape);
    return { kind: 'pd-json', clusters: [], findings, rules: file };
  }
  const manifests = parsed.documents.flatMap(({ root, place }) =>
    detectTidbClusters(root).map((found) => ({ found, place })),
  );
  const objects = groupObjects(parsed);
  const autoscalers = checkAutoscalers(parsed);
  const unknown = unknownKinds(parsed);
  if (manifests.length + objects.length + autoscalers.length + unknown.length === 0) {
    return { kind: kindByLook(parsed), clusters: [], findings: [] };
  }
  const isOfFirst = manifests.length > 0 || (objects.length === 0 && unknown[0]?.group === 'pingcap.com');
  const tidbClusters = manifests.map(({ found, place }) => readTidbCluster(parsed, found, place));
  return {
    kind: isOfFirst ? 'tidbcluster' : 'operator-v2',
    clusters: [...tidbClusters, ...readGroups(parsed, objects)],
    findings: [
      ...manifests.flatMap(({ found }, index) =>
        judgeManifest(found, tidbClusters[index]?.fragment === true),
      ),
      ...objects.flatMap(({ root }) => checkGroup(root)),
      ...autoscalers,
      ...unknown.map(({ finding }) => finding),
    ],
  };
}

const unreadable = new Set(['yaml/too-large', 'yaml/too-deep', 'yaml/binary']);

/**
 * Guesses the kind of a file that is too large, too deep or binary, so that the problem is reported. Returns `none`
 * for any other file.
 */
function kindByLook({ problems, text: raw }: ParsedFile): DocumentKind {
  if (!problems.some(({ code }) => unreadable.has(code))) return 'none';
  // UTF-16 without a byte order mark has a zero byte beside every letter.
  const text = withoutDefinitions(raw.replaceAll('\0', ''));
  if (/^[ \t{]*["']?(?:tikv|tidb|pd|tiflash)_servers["']?[ \t]*:/m.test(text)) return 'tiup';
  if (/^[ \t{]*["']?kind["']?[ \t]*:[ \t]*["']?TidbCluster\b/m.test(text)) return 'tidbcluster';
  const isOperator2 = /^[ \t{]*["']?apiVersion["']?[ \t]*:[ \t]*["']?core\.pingcap\.com\//m;
  return isOperator2.test(text) ? 'operator-v2' : 'none';
}

/** Removes CustomResourceDefinitions. They contain the names of TiDB Operator's kinds but describe no cluster. */
function withoutDefinitions(text: string): string {
  if (!text.includes('CustomResourceDefinition')) return text;
  const documents = text.split(/^---/m);
  return documents
    .filter((each) => !/^[ "{]*kind["']?[ \t]*:[ \t]*["']?CustomResourceDefinition/m.test(each))
    .join('---');
}

/**
 * Returns one finding for the first template in quotes, which parses although its value is unknown. Returns none if
 * the parser has already reported a template.
 */
function quotedTemplates({ documents, problems, text }: ParsedFile): Finding[] {
  if (!mayHaveTemplate(text) || problems.some(({ code }) => code === 'yaml/template')) return [];
  const found = documents.flatMap(({ root }) => [...templatesIn(root)]);
  const [first] = found;
  if (first === undefined) return [];
  const args = {
    found: first.text.length > 40 ? `${first.text.slice(0, 39)}…` : first.text,
    count: found.length,
  };
  const { block, from, to } = first;
  return [syntaxFinding({ code: 'yaml/template', at: { block, from, to }, args })];
}

function* templatesIn(node: YamlNode | undefined): Iterable<ScalarNode> {
  switch (node?.kind) {
    case 'scalar':
      if (node.template === true) yield node;
      return;
    case 'sequence':
      for (const item of node.items) yield* templatesIn(item);
      return;
    case 'map':
      for (const { key, value } of node.pairs) {
        yield* templatesIn(key);
        yield* templatesIn(value);
      }
      return;
    default:
      return;
  }
}
