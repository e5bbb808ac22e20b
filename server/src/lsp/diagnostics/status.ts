import { type Finding, sanitizeLine, translate } from '#core/base';
import { whyNoTopology } from '#core/editor';
import { type StatusParams, statusNotification } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { lastAnswer } from '../idle-answer';
import { languageOf, type Session } from '../session';

/** Sends the client a document's kind, finding counts and verdict, unless they are unchanged. */
export function sendStatus(session: Session, document: OpenDocument): void {
  const { uri } = document;
  const { analysis, kind, clusters, findings } = session.documents.read(document);
  const unread = kind === 'none' ? whyNoTopology(document.path, document.getText()) : undefined;
  if (kind === 'none' && unread === undefined && !session.statusSent.has(uri)) return;
  const [plan] = clusters.flatMap((cluster) => analysis.plans.get(cluster)?.path ?? []);
  const survival = lastAnswer(document, 'survival', { cluster: 0 });
  const status: StatusParams = {
    uri,
    kind,
    version: sanitizeLine(clusters[0]?.version.value ?? ''),
    errors: count(findings, 'error'),
    warnings: count(findings, 'warning'),
    sentence: survival?.sentence ?? '',
    ...(survival && { headline: survival.headline }),
    clusters: clusters.length,
    stores: clusters.reduce(
      (sum, { instances }) => sum + instances.filter(({ role }) => role === 'tikv').length,
      0,
    ),
    ...(plan === undefined ? {} : { plan: sanitizeLine(plan.split('/').at(-1) ?? plan) }),
    ...(unread === undefined ? {} : { unread: translate(unread, languageOf(session, uri)) }),
  };
  const text = JSON.stringify(status);
  if (session.statusSent.get(uri) === text) return;
  session.statusSent.set(uri, text);
  void session.connection.sendNotification(statusNotification, status);
}

function count(findings: readonly Finding[], severity: Finding['severity']): number {
  return findings.filter((finding) => finding.severity === severity).length;
}
