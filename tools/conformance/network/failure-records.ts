/** Derives the measured figures from a recorded failure. `measurements/README.md` states the method. */

type Span = readonly [fromSeconds: number, toSeconds: number];

/** An entry of `failures.json`. Times are seconds from the start of the failure. */
export interface Run {
  readonly failure: 'zone' | 'link' | 'dr-cut' | 'dr-store';
  readonly pdLeader: string;
  /** The zones that lead Regions. */
  readonly leaders: readonly string[];
  readonly forwarding: boolean;
  /** How long the failure lasts. */
  readonly seconds: number;
  readonly states: readonly (readonly [seconds: number, state: string])[];
  /** By site, kind of statement and client: the spans in which statements failed or took over 2 s. */
  readonly disturbed: Readonly<Record<string, Readonly<Record<string, readonly (readonly Span[])[]>>>>;
}

/** The load of the machine also made single statements slow, but not for this long. */
const lastingSeconds = 10;

/** A client pauses up to 2 s between statements, so it has met the failure by this time. */
const noticedSeconds = 3;

/** The site whose clients are cut off from the majority. `simulate` times the recovery without them. */
const cutOffSite: Partial<Record<Run['failure'], string>> = { zone: 'z1', 'dr-cut': 'z2' };

function clientsOf({ disturbed }: Run, site: string): (readonly Span[])[] {
  return Object.values(disturbed[site] ?? {}).flat();
}

function lastsToEnd({ seconds }: Run, [from, to]: Span): boolean {
  return from <= seconds - lastingSeconds && to >= seconds;
}

/** Returns the share of a site's clients that were disturbed throughout the last seconds of the failure. */
export function failingShare(run: Run, site: string): number {
  const clients = clientsOf(run, site);
  return clients.filter((spans) => spans.some((span) => lastsToEnd(run, span))).length / clients.length;
}

/** Returns the end of the last disturbance that began with the failure, or null if one lasted as long as the failure. */
export function recoverySeconds(run: Run): number | null {
  const spans = Object.keys(run.disturbed)
    .filter((site) => site !== cutOffSite[run.failure])
    .flatMap((site) => clientsOf(run, site).flat());
  if (spans.some((span) => lastsToEnd(run, span))) return null;
  return Math.max(0, ...spans.flatMap(([from, to]) => (from <= noticedSeconds ? to : [])));
}
