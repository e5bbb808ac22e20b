/** Detects the format of a parsed file and calls the reader of that format. */

import type { Finding } from '../../base/findings/finding';
import { syntaxFinding } from '../../base/findings/syntax';
import { isToml } from '../../base/text/toml/toml-file';
import type { ParsedFile } from '../../base/text/tree/node';
import { scalarsWhere } from '../../base/text/tree/walk';
import { isSql } from '../../base/text/yaml/directives';
import { hasTemplateControlFlow, mayHaveTemplate } from '../../base/text/yaml/templates';
import type { Cluster, DocumentKind, Instance } from '../cluster/cluster';
import type { RuleFile } from '../cluster/placement';
import { unlessAccepted } from './operator/accepted';
import { checkAutoscalers } from './operator/autoscalers';
import { detectTidbClusters } from './operator/detect';
import { checkGroup } from './operator/group';
import { readGroups } from './operator/groups/cluster';
import { groupObjects } from './operator/groups/objects';
import { isAboutMissingField, judgeManifest } from './operator/judge';
import { unknownKinds } from './operator/kind';
import { readTidbCluster } from './operator/tidb-cluster';
import { detectRules } from './pd/rules/detect';
import { readRules } from './pd/rules/read';
import { isPlan } from './plan/detect';
import type { Plan } from './plan/plan';
import { readPlan } from './plan/read';
import { isScenario, readScenario } from './scenario/read';
import type { Scenario } from './scenario/scenario';
import { readServerConfig } from './server-config';
import { isSettings, readSettings } from './settings/read';
import type { FolderSettings } from './settings/settings';
import { withImportDirectives } from './shown';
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
  readonly settings?: FolderSettings;
  /** The placement rules. Only for the kind `pd-json`. */
  readonly rules?: RuleFile;
  /** Only for the kind `sql`. */
  readonly sql?: SqlFile;
  /** The server that the file configures. Only for the kind `server-config`. */
  readonly server?: Instance;
}

/**
 * Reads a parsed file. Settings, SQL and TOML files are recognised by their path, and all others by their content. An
 * unrelated file has the kind `none`.
 */
export function readParsed(parsed: ParsedFile): ReadResult {
  const result = readByFormat(parsed);
  const templateFindings = result.clusters.length === 0 ? [] : checkQuotedTemplates(parsed);
  const clusters = result.clusters.map((cluster) => withImportDirectives(cluster, parsed));
  // If `import` wrote this manifest from output that lacked the Pods' specification, do not report missing fields: the
  // running cluster has them. `shown.unseen` lists what that output lacked.
  const isPodSpecUnseen = clusters.some(({ shown }) => shown?.unseen.has('pod-spec'));
  const findings = isPodSpecUnseen
    ? result.findings.filter((finding) => !isAboutMissingField(finding))
    : result.findings;
  return {
    ...result,
    clusters: hasTemplateControlFlow(parsed.text) ? clusters.map(asFragment) : clusters,
    findings: templateFindings.length === 0 ? findings : [...findings, ...templateFindings],
  };
}

/** Marks a cluster as a fragment, because a template's loops or conditions may add parts to it. */
function asFragment(cluster: Cluster): Cluster {
  return { ...cluster, fragment: true, missing: [...cluster.missing, '{{ … }}'] };
}

/** Tries each format in turn, and reads the file with the first that matches. */
function readByFormat(parsed: ParsedFile): ReadResult {
  if (isSettings(parsed.path)) {
    const { settings, findings } = readSettings(parsed);
    return { kind: 'settings', clusters: [], findings, settings };
  }
  if (isSql(parsed.path)) {
    const { file, findings, isAboutCluster } = readSql({
      path: parsed.path,
      text: parsed.text,
      start: 0,
    });
    return isAboutCluster
      ? { kind: 'sql', clusters: [], findings, sql: file }
      : { kind: 'none', clusters: [], findings };
  }
  if (isToml(parsed.path)) {
    const read = readServerConfig(parsed);
    return { kind: read ? 'server-config' : 'none', clusters: [], findings: [], ...read };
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
  const ruleFileShape = detectRules(root);
  if (root !== undefined && ruleFileShape !== undefined) {
    const { file, findings } = readRules(parsed.path, root, ruleFileShape);
    return { kind: 'pd-json', clusters: [], findings, rules: file };
  }
  // The remaining formats are those of TiDB Operator: TidbCluster manifests of v1, and the objects of v2.
  const manifests = parsed.documents.flatMap(({ root, place }) =>
    detectTidbClusters(root).map((manifest) => ({ manifest, place })),
  );
  const v2Objects = groupObjects(parsed);
  const autoscalerFindings = checkAutoscalers(parsed);
  const unknownKindObjects = unknownKinds(parsed);
  if (manifests.length + v2Objects.length + autoscalerFindings.length + unknownKindObjects.length === 0) {
    return { kind: guessUnparsableKind(parsed), clusters: [], findings: [] };
  }
  // `pingcap.com` is the API group of TiDB Operator v1.
  const isOperatorV1 =
    manifests.length > 0 || (v2Objects.length === 0 && unknownKindObjects[0]?.group === 'pingcap.com');
  const tidbClusters = manifests.map(({ manifest, place }) => readTidbCluster(parsed, manifest, place));
  return {
    kind: isOperatorV1 ? 'tidbcluster' : 'operator-v2',
    clusters: [...tidbClusters, ...readGroups(parsed, v2Objects)],
    findings: [
      ...manifests.flatMap(({ manifest }, index) =>
        unlessAccepted(manifest, judgeManifest(manifest, tidbClusters[index]?.fragment === true)),
      ),
      ...v2Objects.flatMap(({ root }) => unlessAccepted(root, checkGroup(root))),
      ...autoscalerFindings,
      ...unknownKindObjects.flatMap(({ findings }) => findings),
    ],
  };
}

const unparsableCodes = new Set(['yaml/too-large', 'yaml/too-deep', 'yaml/binary']);

/**
 * Guesses the kind of a file that is too large, too deep or binary, and so could not be parsed. Returns `none` for any
 * other file. The guess is needed because parse errors are reported only for files of a known kind.
 */
function guessUnparsableKind({ problems, text: raw }: ParsedFile): DocumentKind {
  if (!problems.some(({ code }) => unparsableCodes.has(code))) return 'none';
  // Zero bytes are removed, because UTF-16 without a byte order mark has one beside every letter.
  const text = withoutDefinitions(raw.replaceAll('\0', ''));
  if (/^[ \t{]*["']?(?:tikv|tidb|pd|tiflash)_servers["']?[ \t]*:/m.test(text)) return 'tiup';
  if (/^[ \t{]*["']?kind["']?[ \t]*:[ \t]*["']?TidbCluster\b/m.test(text)) return 'tidbcluster';
  const operatorV2Pattern = /^[ \t{]*["']?apiVersion["']?[ \t]*:[ \t]*["']?core\.pingcap\.com\//m;
  return operatorV2Pattern.test(text) ? 'operator-v2' : 'none';
}

/** Removes CustomResourceDefinitions. They contain the names of TiDB Operator's kinds but describe no cluster. */
function withoutDefinitions(text: string): string {
  if (!text.includes('CustomResourceDefinition')) return text;
  const documents = text.split(/^---/m);
  return documents
    .filter((document) => !/^[ "{]*kind["']?[ \t]*:[ \t]*["']?CustomResourceDefinition/m.test(document))
    .join('---');
}

/**
 * Returns one finding for the first template expression that is valid YAML, such as `"{{ host }}"` or `__HOST__`.
 * Its value is unknown. Returns no finding if the parser has already reported a template.
 */
function checkQuotedTemplates({ documents, problems, text }: ParsedFile): Finding[] {
  if (!mayHaveTemplate(text) || problems.some(({ code }) => code === 'yaml/template')) return [];
  const templates = documents.flatMap(({ root }) => scalarsWhere(root, ({ template }) => template === true));
  const [first] = templates;
  if (first === undefined) return [];
  const args = {
    found: first.text.length > 40 ? `${first.text.slice(0, 39)}…` : first.text,
    count: templates.length,
  };
  const { block, from, to } = first;
  return [syntaxFinding({ code: 'yaml/template', at: { block, from, to }, args })];
}
