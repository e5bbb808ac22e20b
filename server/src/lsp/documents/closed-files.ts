/** Keeps the parsed files of closed clusters, because the side bar asks about each cluster several times. */

import { sum } from '#core/base';
import type { AnalysedFile } from '#core/workspace';

/** This is enough for about 100 usual clusters. One cluster may take a quarter of it. */
const maxCharacters = 500_000;

const lengthOf = (files: readonly AnalysedFile[]) =>
  sum(files.map(({ parsed }) => (parsed.whole ? Number.POSITIVE_INFINITY : parsed.text.length)));

/** The next reading compares the texts with those on the disk, so these files need no watcher. */
export class ClosedFiles {
  private readonly byUri = new Map<string, readonly AnalysedFile[]>();
  private characters = 0;

  /** Removes the files of a document and returns them. A reading moves their blocks, so two cannot share them. */
  take(uri: string): readonly AnalysedFile[] {
    const files = this.byUri.get(uri) ?? [];
    this.byUri.delete(uri);
    this.characters -= lengthOf(files);
    return files;
  }

  /** Keeps the files of a document, and drops the oldest ones to make room. */
  keep(uri: string, files: readonly AnalysedFile[]): void {
    this.take(uri);
    if (files.length === 0 || lengthOf(files) > maxCharacters / 4) return;
    this.byUri.set(uri, files);
    this.characters += lengthOf(files);
    for (const oldest of this.byUri.keys()) if (this.characters > maxCharacters) this.take(oldest);
  }
}
