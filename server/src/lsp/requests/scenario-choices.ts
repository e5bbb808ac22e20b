import { type Language, sanitizeLine, tr, translate } from '#core/base';
import { type Analysis, scenarioIn } from '#core/check';
import { type Cluster, clusterId, isDescribedIn } from '#core/input';
import { isScenarioName, maxRelatedFiles, resolvePath, sameFolder } from '#core/workspace';
import { kindsFor } from '../../protocol/failure-menu';
import type { Run, ScenarioChoice, ScenariosAnswer, ScenariosParams } from '../../protocol/requests';
import { failureKinds } from '../../report/course/failure-kinds';
import { roleName } from '../../report/role-names';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { languageOf, type Session } from '../session';
import { failureParts } from './failure-parts';
import { choicesOfWriteScenarios } from './write-choices';

const labels = {
  restart: tr('Rolling restart of TiKV'),
  scaleIn: tr('Scale-in of a store…'),
};

/**
 * Answers `regionwise/scenarios` with a topology's scenario files, then the built-in scenarios. For a scenario file,
 * the only choice is that file. Each choice has `runs`, which are its variants, such as one per zone.
 */
export async function scenarioChoices(session: Session, { uri }: ScenariosParams): Promise<ScenariosAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined) return { scenarios: [] };
  const { kind, clusters, analysis } = session.documents.read(document);
  if (kind === 'scenario') return { scenarios: [fileChoice(uri, document.path, document.getText())] };
  const wholeClusters = clusters.filter(({ fragment }) => !fragment);
  if (wholeClusters.length === 0) return { scenarios: [] };
  const language = languageOf(session, uri);
  const writeScenarios = choicesOfWriteScenarios(
    wholeClusters,
    (cluster) => analysis.plans.get(cluster),
    language,
  );
  const scenarios = [
    ...(await scenarioFileChoices(session, document, wholeClusters)),
    ...writeScenarios,
    ...failureAndOperationChoices(wholeClusters, analysis, language),
  ];
  return { scenarios: scenarios.filter(({ runs }) => runs.length > 0) };
}

/** Returns the scenario files in a document's folder that name one of these clusters. */
export async function scenarioFileChoices(
  { documents, folderListings }: Session,
  document: OpenDocument,
  clusters: readonly Cluster[],
): Promise<ScenarioChoice[]> {
  const namesOnDisk = (await folderListings.fileNamesBeside(document.uri))
    .filter(isScenarioName)
    .slice(0, maxRelatedFiles);
  const openScenarios = documents
    .all()
    .filter(({ path }) => isScenarioName(path) && sameFolder(path, document.path));
  const names = [...new Set([...namesOnDisk, ...openScenarios.map(({ path }) => baseName(path))])].sort();
  const choices = names.map(async (name) => {
    const [uri, path] = [resolveUri(document.uri, name), resolvePath(document.path, name)];
    if (uri === undefined) return [];
    const text = (await documents.textOf(uri)) ?? '';
    const topologyName = scenarioIn({ path, text })?.topology?.value;
    const namesOneOfClusters =
      topologyName !== undefined &&
      clusters.some((cluster) => isDescribedIn(cluster, resolvePath(path, topologyName)));
    return namesOneOfClusters ? [fileChoice(uri, path, text)] : [];
  });
  return (await Promise.all(choices)).flat();
}

/**
 * Returns the choice for a scenario file. A comment on its first line is the description, unless it is an instruction
 * to a tool, such as `# regionwise: …`.
 */
function fileChoice(scenario: string, path: string, text: string): ScenarioChoice {
  const label = sanitizeLine(baseName(path));
  const detail = sanitizeLine(/^# (?![a-z-]+:)(.*)/.exec(text)?.[1] ?? '');
  return { label, detail, runs: [{ label, detail, run: { scenario } }] };
}

function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the built-in scenarios for each kind of failure, for a rolling restart and for a scale-in. */
function failureAndOperationChoices(
  clusters: readonly Cluster[],
  { plans }: Analysis,
  language: Language,
): ScenarioChoice[] {
  const choice = (kind: keyof typeof labels, runs: ScenarioChoice['runs']) => ({
    label: translate(labels[kind], language),
    detail: '',
    runs,
  });
  const variant = (label: string, detail: string, run: Run, cluster: string | undefined) =>
    cluster === undefined
      ? { label, detail, run }
      : { label, detail: `${cluster} · ${detail}`, run: { ...run, cluster } };
  const idIfSeveral = (cluster: Cluster) => (clusters.length > 1 ? clusterId(cluster) : undefined);
  const parts = failureParts(clusters, language, plans);
  const kinds = failureKinds(language);
  const failures = kinds.map((kind) => ({
    label: `${kind.label}…`,
    detail: '',
    runs: parts
      .filter((part) => kindsFor({ kinds }, [part]).includes(kind))
      .map((part) => variant(part.label, part.detail, { fail: part.path, how: kind.how }, part.cluster)),
  }));
  const restarts = clusters.map((cluster) =>
    variant(cluster.name, 'TiKV', { operation: 'restart' }, idIfSeveral(cluster)),
  );
  const stores = clusters.flatMap((cluster) =>
    cluster.instances
      .filter(({ role }) => role === 'tikv' || role === 'tiflash')
      .map(({ id, role }) =>
        variant(id, roleName(role), { operation: 'scaleIn', store: id }, idIfSeveral(cluster)),
      ),
  );
  return [...failures, choice('restart', restarts), choice('scaleIn', stores)];
}
