import { l10n, QuickPickItemKind, type Uri, window, workspace } from 'vscode';
import {
  type DomainsAnswer,
  domainsRequest,
  type FailureChoice,
  type Run,
} from '../../../server/src/protocol/requests';
import type { Session } from '../client';
import { uriArgument } from '../documents';
import { type SimulationDesk, simulate } from '../simulate';
import { runScenario } from './runScenario';

/** *Simulate failure…*: picks a failure domain, plays its loss, draws the outcome on the lines and opens the report. */
export async function simulateFailure(
  desk: SimulationDesk,
  argument: unknown,
  given?: unknown,
  cluster?: unknown,
): Promise<void> {
  const uri = uriArgument(argument) ?? window.activeTextEditor?.document.uri;
  if (uri === undefined) {
    await window.showInformationMessage(l10n.t('Open a topology first, then simulate a failure of it.'));
    return;
  }
  await workspace.openTextDocument(uri);
  const failure = readGiven(given, cluster) ?? (await pickDomain(desk.session, uri));
  if (failure === 'scenarios') await runScenario(desk, uri);
  else if (failure !== undefined) await simulate(desk, uri, failure);
}

function readGiven(fail: unknown, cluster: unknown): Run | undefined {
  if (typeof fail !== 'string') return undefined;
  return typeof cluster === 'string' ? { fail, cluster } : { fail };
}

async function pickDomain(session: Session, uri: Uri): Promise<Run | 'scenarios' | undefined> {
  const { domains, problem } = await session.request<DomainsAnswer>(domainsRequest, { uri: uri.toString() });
  if (problem !== undefined || domains.length === 0) {
    await window.showInformationMessage(problem ?? l10n.t('No cluster was found in this file.'));
    return undefined;
  }
  const items = [...new Set(domains.map(({ level }) => level))].flatMap((level) => [
    { label: level, kind: QuickPickItemKind.Separator },
    ...domains.filter((domain) => domain.level === level).map(item),
  ]);
  const scenarios = {
    label: l10n.t('Scenarios and other kinds of failure…'),
    description: l10n.t('also a year of growth, a bulk load, peak load'),
    failure: 'scenarios' as const,
  };
  const picked = await window.showQuickPick([scenarios, ...items], {
    placeHolder: l10n.t('What fails?'),
    matchOnDescription: true,
    ignoreFocusOut: true,
  });
  return picked !== undefined && 'failure' in picked ? picked.failure : undefined;
}

function item({ path, detail, cluster }: FailureChoice) {
  return {
    label: path,
    description: cluster === undefined ? detail : `${cluster} · ${detail}`,
    kind: QuickPickItemKind.Default,
    failure: cluster === undefined ? { fail: path } : { fail: path, cluster },
  };
}
