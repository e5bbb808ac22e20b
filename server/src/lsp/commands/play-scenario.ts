import type { CancellationToken } from 'vscode-languageserver';
import { scenarioChoices } from '../scenario-choices';
import { languageOf, type Session } from '../session';
import { texts } from '../texts';
import { pick } from './choose';
import { playAndShow } from './simulate-failure';
import { topologyOf } from './topology';

/** `regionwise.playScenario [uri]`: plays a scenario file, or one that the reader chooses for a topology. */
export async function playScenario(
  session: Session,
  [uri]: readonly unknown[],
  token: CancellationToken,
): Promise<void> {
  const named = typeof uri === 'string' ? session.documents.get(uri) : undefined;
  const isScenario = named !== undefined && session.documents.read(named).kind === 'scenario';
  const document = isScenario ? named : await topologyOf(session, uri);
  if (document === undefined) return;
  const { scenarios } = await scenarioChoices(session, document);
  const scenario = await pick(session, texts.whichScenario[languageOf(session, document.uri)], scenarios);
  const picked = scenario && (await pick(session, scenario.label, scenario.runs));
  if (picked !== undefined) await playAndShow(session, document, picked.run, token);
}
