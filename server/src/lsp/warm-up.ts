/** This module runs throwaway analyses, so that the JIT compiler has optimised the code before the user types. */

import { type Analysis, analyse } from '#core/check';
import { isLong } from './diagnostics/first-screen';
import type { OpenDocument } from './documents/document';
import type { Session } from './session';

/**
 * The number of analyses after which the JIT compiler reaches full speed, measured on a topology of 1,000 instances.
 */
const maxRounds = 10;

/** The pause before each of these analyses, in which the server can answer the editor's first requests. */
const pauseMs = 30;

/** The time from the server's start to the idle warm-up. */
const idleMs = 300;

const smallTopology = `server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.0.1.1
  - host: 10.0.2.1
  - host: 10.0.3.1
tidb_servers:
  - host: 10.0.1.1
  - host: 10.0.2.1
tikv_servers:
  - host: 10.0.1.1
    config:
      server.labels: { zone: z1, host: h1 }
  - host: 10.0.2.1
    config:
      server.labels: { zone: z2, host: h2 }
  - host: 10.0.3.1
    config:
      server.labels: { zone: z3, host: h3 }
`;

/**
 * Analyses a small topology once while the server is idle, which makes the user's first analysis 10 to 20 % faster.
 * There is usually time for this, because the editor starts the server for any YAML or JSON file. The warm-up is
 * skipped if a recognised file is already open.
 */
export function warmUpWhenIdle({ host, documents, log }: Session): void {
  host.after(idleMs, () => {
    if (documents.all().some(({ kind }) => kind !== undefined && kind !== 'none')) return;
    try {
      analyse([{ path: 'ahead.yaml', text: smallTopology }], { language: 'en' });
    } catch (error) {
      log.report('warm-up', error);
    }
  });
}

/**
 * Warms up the JIT compiler by analysing dummy edits of the first long file that is opened. Without this, the first
 * keystrokes in that file take five times as long as later ones. The first real edit stops the warm-up.
 */
export function warmUpOnLongFile(session: Session, document: OpenDocument): void {
  if (session.hasStartedWarmUp || !isLong(document.getText())) return;
  session.hasStartedWarmUp = true;
  const { revision, path } = document;
  const text = document.getText();
  // Reuse the previous analysis, as a keystroke does. A second full copy would waste memory.
  let previous: Analysis | undefined = document.latestReading?.analysis;
  const runRound = (roundNumber: number): void => {
    if (document.revision !== revision || !session.documents.has(document)) return;
    const edited = roundNumber % 2 === 0 ? text : `${text}#\n`;
    const options = { language: 'en', ...(previous === undefined ? {} : { previous }) } as const;
    previous = analyse([{ path, text: edited }], options);
    if (roundNumber < maxRounds) scheduleRound(roundNumber + 1);
  };
  const scheduleRound = (roundNumber: number): void =>
    session.host.after(pauseMs, () => {
      try {
        runRound(roundNumber);
      } catch (error) {
        session.log.report('warm-up', error);
      }
    });
  scheduleRound(0);
}
