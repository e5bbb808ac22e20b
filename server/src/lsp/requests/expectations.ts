import { LineIndex } from '#core/base';
import { analyseFile } from '#core/workspace';
import type { ExpectationsAnswer, ScenariosParams } from '../../protocol/requests';
import { toRange } from '../convert';
import type { Session } from '../session';

/** Answers `regionwise/expectations` with the expectations of a scenario file, in file order. */
export async function expectations(
  { documents }: Session,
  { uri }: ScenariosParams,
): Promise<ExpectationsAnswer> {
  const fileText = (await documents.textOf(uri)) ?? '';
  const lines = new LineIndex(fileText);
  const scenarioExpectations = analyseFile(documents.pathOf(uri), fileText).read.scenario?.expectations ?? [];
  return {
    expectations: scenarioExpectations.map(({ text, place }) => ({
      text,
      line: toRange(place, lines).start.line,
    })),
  };
}
