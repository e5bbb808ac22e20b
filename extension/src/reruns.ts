/** Decides when a simulation that is shown in the files runs again. Topologies are named by their URIs. */

/** The debounce delay between a change and the next simulation. */
const debounceMs = 250;

export interface Rerunner {
  /**
   * Asks the report to simulate again and to draw its answer, so that the work is not done twice. Returns false if the
   * report is hidden, closed or about another topology.
   */
  passToReport(topology: string): boolean;
  /** Simulates again without the report, and draws the answer unless `signal` is aborted. It never rejects. */
  rerun(topology: string, signal: AbortSignal): Promise<void>;
}

/** Sees to it that each change of a simulation's inputs is followed by a run, whatever happens to the report. */
export class Reruns {
  /** The topologies whose last change was passed to the report. It may be hidden before it answers. */
  private readonly passed = new Set<string>();
  /** The scheduled or running simulation of each other topology. */
  private readonly running = new Map<string, AbortController>();

  constructor(private readonly rerunner: Rerunner) {}

  /** Handles a change of a file that a topology's simulation may depend on. */
  changed(topology: string): void {
    this.cancel(topology);
    if (this.rerunner.passToReport(topology)) {
      this.passed.add(topology);
      return;
    }
    const controller = new AbortController();
    const timer = setTimeout(() => void this.rerunner.rerun(topology, controller.signal), debounceMs);
    controller.signal.addEventListener('abort', () => clearTimeout(timer));
    this.running.set(topology, controller);
  }

  /** Handles a new simulation of a topology, which the report has begun, and so replaces any other. */
  begunInReport(topology: string): void {
    this.cancel(topology);
    this.passed.add(topology);
  }

  /** Takes a topology back from the report, which has been hidden or closed, or has turned to another topology. */
  leftByReport(topology: string): void {
    if (this.passed.has(topology)) this.changed(topology);
  }

  cancel(topology: string): void {
    this.running.get(topology)?.abort();
    this.running.delete(topology);
    this.passed.delete(topology);
  }
}
