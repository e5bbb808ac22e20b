import type { Position } from 'vscode-languageserver';
import { codeSpan, type Language, render, type Template, tr, translate } from '#core/base';
import type { Analysis } from '#core/check';
import type { Cluster, Replication, Sourced } from '#core/input';
import { writtenPlaces } from '#core/workspace';
import { rangeIn, toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { messages, originTexts } from '../messages';
import { languageOf, type Session } from '../session';

interface ReplicationSetting {
  readonly meaning: Template;
  /** Returns the setting's effective value with its origin. */
  readonly effectiveValue: (replication: Replication) => Sourced<unknown>;
}

/** PD's replication settings that survival depends on, by the last part of their key. */
const settings: Readonly<Record<string, ReplicationSetting>> = {
  'max-replicas': {
    meaning: tr(
      'Number of replicas that PD keeps of each Region. A Region serves while a majority of them is up: 3 replicas survive the loss of one, 5 of two. An even number survives no more than the odd number below it.',
    ),
    effectiveValue: (replication) => replication.maxReplicas,
  },
  'location-labels': {
    meaning: tr(
      'The keys of the failure domains, coarse to fine. PD spreads the replicas of a Region over different values of the first key where it can, then of the next. PD knows only the levels named here; each store must carry a label for each of them.',
    ),
    effectiveValue: (replication) => replication.locationLabels,
  },
  'isolation-level': {
    meaning: tr(
      'The level on which two replicas of a Region must never share a failure domain: one of the location labels. When a domain of that level is lost and no other is free, PD does not restore its replicas. Empty: best effort.',
    ),
    effectiveValue: (replication) => replication.isolationLevel,
  },
};

/** Explains a replication setting, and shows its effective value and the origin of that value. */
export function settingHover(session: Session, document: OpenDocument, position: Position): string[] {
  const name = wordAt(document.lineText(position.line), position.character).split('.').pop() ?? '';
  const setting = Object.hasOwn(settings, name) ? settings[name] : undefined;
  const { analysis, clusters } = session.documents.read(document);
  const cluster = clusterAt(clusters, analysis, position, document.path);
  if (setting === undefined || cluster === undefined) return [];
  const language = languageOf(session, document.uri);
  const effectiveValue = setting.effectiveValue(cluster.replication);
  return [
    `**${name}** — ${translate(setting.meaning, language)}\n\n${effectiveValueSentence(effectiveValue, document, analysis, language)}`,
  ];
}

/** Returns the sentence that gives a setting's effective value and says where it comes from. */
function effectiveValueSentence(
  sourced: Sourced<unknown>,
  document: OpenDocument,
  analysis: Analysis,
  language: Language,
): string {
  const [at] = sourced.at ? writtenPlaces(sourced.at, analysis.files) : [];
  const path = at?.block.path ?? document.path;
  const lines = analysis.lines.get(path);
  const line = at === undefined || lines === undefined ? '?' : toRange(at, lines).start.line + 1;
  const isInOtherFile = path !== document.path && sourced.origin === 'file';
  const template = isInOtherFile ? messages.lineElsewhere : originTexts[sourced.origin];
  const origin = render({ template, args: { line, file: path.split('/').at(-1) ?? path } }, language);
  const valueText = Array.isArray(sourced.value) ? sourced.value.join(', ') : String(sourced.value);
  const value = valueText === '' ? translate(messages.none, language) : codeSpan(valueText);
  return render({ template: messages.inForce, args: { value, origin } }, language);
}

/** Returns the cluster whose YAML document contains the position, or else the first cluster. */
function clusterAt(
  clusters: readonly Cluster[],
  analysis: Analysis,
  { line }: Position,
  path: string,
): Cluster | undefined {
  const containsLine = ({ place }: Cluster) => {
    const range = rangeIn(path, place, analysis);
    return range !== undefined && range.start.line <= line && line <= range.end.line;
  };
  return clusters.find(containsLine) ?? clusters[0];
}

function wordAt(line: string, character: number): string {
  const before = /[\w.-]*$/.exec(line.slice(0, character))?.[0] ?? '';
  const after = /^[\w.-]*/.exec(line.slice(character))?.[0] ?? '';
  return before + after;
}
