import type { Host } from '../host';

/** Begins to watch a folder. Returns what ends the watching, or undefined if the folder cannot be watched. */
export type WatchFolder = NonNullable<Host['watchFolder']>;

/** A program writes a file in several steps; after this time it is read once. */
const settleMs = 50;

/** Watches the folders that documents are read beside. Most editors watch nothing, or only what is below the open folder. */
export class Watchers {
  /** By the URI of the folder, what ends its watching; nothing where it cannot be watched, such as one that is not there. */
  private readonly ends = new Map<string, (() => void) | undefined>();
  private readonly waiting = new Set<string>();

  constructor(
    private readonly host: Host,
    private readonly watchFolder: WatchFolder,
    /** Called with the URIs of files that were written, made or deleted. */
    private readonly changed: (uris: readonly string[]) => void,
  ) {}

  /** Watches these folders and no others; gives those that it has begun to watch. */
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

  /** Ends the watching of a folder that was made or deleted: whoever watched the old one sees nothing of the new one. */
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
