import type { Host } from '../host';

/** Starts watching a folder. Returns a function that stops watching, or undefined if the folder cannot be watched. */
export type WatchFolder = NonNullable<Host['watchFolder']>;

/** The debounce delay. A program may write a file in several steps, and the file should be read only once. */
const settleMs = 50;

/** Watches the folders of companion files. Most editors watch no files, or only those inside the workspace. */
export class Watchers {
  /**
   * The function that stops each watcher, by folder URI. Undefined if the folder cannot be watched, as when it is
   * missing.
   */
  private readonly ends = new Map<string, (() => void) | undefined>();
  private readonly waiting = new Set<string>();

  constructor(
    private readonly host: Host,
    private readonly watchFolder: WatchFolder,
    /** Called with the URIs of files that were changed, created or deleted. */
    private readonly changed: (uris: readonly string[]) => void,
  ) {}

  /** Watches exactly these folders. Returns the folders that were not watched before. */
  follow(folders: ReadonlySet<string>): string[] {
    for (const [folder, end] of this.ends) {
      if (!folders.has(folder) || end === undefined) this.end(folder);
    }
    const begun = [...folders].filter((folder) => !this.ends.has(folder));
    for (const folder of begun)
      this.ends.set(
        folder,
        this.watchFolder(folder, (uri) => this.take(uri)),
      );
    return begun.filter((folder) => this.ends.get(folder) !== undefined);
  }

  private end(folder: string): void {
    this.ends.get(folder)?.();
    this.ends.delete(folder);
  }

  /** Stops watching a folder that was created or deleted, because the old watcher would not see the new folder. */
  forget(uri: string): void {
    this.end(`${uri}/`);
  }

  private take(uri: string): void {
    if (this.waiting.size === 0)
      this.host.after(settleMs, () => {
        const uris = [...this.waiting];
        this.waiting.clear();
        this.changed(uris);
      });
    this.waiting.add(uri);
  }
}
