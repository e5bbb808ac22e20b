import { type Language, sanitizeLine, tr, translate } from '#core/base';
import { scenarioIn } from '#core/check';
import { type Cluster, clusterId, isDescribedIn } from '#core/input';
import { isScenarioName, neighboursMost, resolvePath, sameFolder } from '#core/workspace';
import type { Run, ScenarioChoice, ScenariosAnswer, ScenariosParams } from '../../protocol/requests';
import { roleName } from '../../report/role-names';
import type { OpenDocument } from '../documents/document';
import { resolveUri } from '../documents/neighbours';
import { languageOf, type Session } from '../session';
import { failureKinds } from './failure-kinds';
import { failureParts } from './failure-parts';
import { writeChoices } from './write-choices';

const labels = {
  restart: tr('Rolling restart of TiKV'),
  scaleIn: tr('Scale-in of a store…'),
};

/**
 * Answers `regionwise/scenarios` with a topology's scenario files, then the built-in ones. A scenario offers only
 * itself.
 */
export async function scenarioChoices(session: Session, { uri }: ScenariosParams): Promise<ScenariosAnswer> {
  const document = session.documents.get(uri);
  if (document === undefined) return { scenarios: [] };
  const { kind, clusters, analysis } = session.documents.read(document);
  if (kind === 'scenario') return { scenarios: [fileChoice(uri, document.path, document.getText())] };
  const whole = clusters.filter(({ fragment }) => !fragment);
  if (whole.length === 0) return { scenarios: [] };
  const language = languageOf(session, uri);
  const written = writeChoices(whole, (cluster) => analysis.plans.get(cluster), language);
  const scenarios = [...(await filesBeside(session, document, whole)), ...written, ...usual(whole, language)];
  return { scenarios: scenarios.filter(({ runs }) => runs.length > 0) };
}

/** Returns the scenario files in a document's folder that name one of these clusters. */
export async function filesBeside(
  { documents, folders }: Session,
  own: OpenDocument,
  clusters: readonly Cluster[],
): Promise<ScenarioChoice[]> {
  const saved = (await folders.namesBeside(own.uri)).filter(isScenarioName).slice(0, neighboursMost);
  const open = documents.all().filter(({ path }) => isScenarioName(path) && sameFolder(path, own.path));
  const names = [...new Set([...saved, ...open.map(({ path }) => nameOf(path))])].sort();
  const choices = names.map(async (name) => {
    const [uri, path] = [resolveUri(own.uri, name), resolvePath(own.path, name)];
    if (uri === undefined) return [];
    const text = (await documents.textOf(uri)) ?? '';
    const named = scenarioIn({ path, text })?.topology?.value;
    const isOurs =
      named !== undefined && clusters.some((cluster) => isDescribedIn(cluster, resolvePath(path, named)));
    return isOurs ? [fileChoice(uri, path, text)] : [];
  });
  return (await Promise.all(choices)).flat();
}

/** Returns the choice for a scenario file. A comment on its first line is the description, unless it is a directive. */
function fileChoice(scenario: string, path: string, text: string): ScenarioChoice {
  const label = sanitizeLine(nameOf(path));
  const detail = sanitizeLine(/^# (?![a-z-]+:)(.*)/.exec(text)?.[1] ?? '');
  return { label, detail, runs: [{ label, detail, run: { scenario } }] };
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

function usual(clusters: readonly Cluster[], language: Language): ScenarioChoice[] {
  const choice = (kind: keyof typeof labels, runs: ScenarioChoice['runs']) => ({
    label: translate(labels[kind], language),
    detail: '',
    runs,
  });
  const offer = (label: string, detail: string, run: Run, cluster: string | undefined) =>
    cluster === undefined
      ? { label, detail, run }
      : { label, detail: `${cluster} · ${detail}`, run: { ...run, cluster } };
  const idOf = (cluster: Cluster) => (clusters.length > 1 ? clusterId(cluster) : undefined);
  const parts = failureParts(clusters, language);
  const failures = failureKinds(language).map(({ how, label, needsStores }) => ({
    label: `${label}…`,
    detail: '',
    runs: parts
      .filter(({ hasStores, isBucket }) => (isBucket ? how === 'crash' : hasStores || !needsStores))
      .map((part) => offer(part.label, part.detail, { fail: part.path, how }, part.cluster)),
  }));
  const restarts = clusters.map((cluster) =>
    offer(cluster.name, 'TiKV', { operation: 'restart' }, idOf(cluster)),
  );
  const stores = clusters.flatMap((cluster) =>
    cluster.instances
      .filter(({ role }) => role === 'tikv' || role === 'tiflash')
      .map(({ id, role }) => offer(id, roleName(role), { operation: 'scaleIn', store: id }, idOf(cluster))),
  );
  return [...failures, choice('restart', restarts), choice('scaleIn', stores)];
}
