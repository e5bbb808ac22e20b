/** Keeps the answers of *What if* by value, so that a repeated or foreseen request does not wait for the worker. */

import type { WhatIfAnswer } from '../../protocol/what-if';

/** The limit for all keys and answers together. A character takes at most two bytes, so this is at most 16 MiB. */
const maxCharacters = 8 * 1024 ** 2;

/** The answers for one version of the files. The least recently used ones are dropped first. */
export class KeptAnswers {
  private readonly htmlByKey = new Map<string, string>();
  private characters = 0;
  private files: object | undefined;

  constructor(private readonly limit = maxCharacters) {}

  /**
   * Returns the kept answer, or else that of `compute`. `files` identifies the version of the files, and `params` must
   * cover all other inputs. A problem and a cancelled request are not kept.
   */
  async answer(
    files: object,
    params: object,
    compute: () => Promise<WhatIfAnswer | undefined>,
  ): Promise<WhatIfAnswer | undefined> {
    if (files !== this.files) {
      this.htmlByKey.clear();
      [this.files, this.characters] = [files, 0];
    }
    const key = JSON.stringify(params);
    const html = this.htmlByKey.get(key);
    const answer = html === undefined ? await compute() : { html };
    if (answer !== undefined && 'html' in answer && files === this.files) this.keepAsNewest(key, answer.html);
    return answer;
  }

  private keepAsNewest(key: string, html: string): void {
    this.drop(key);
    this.htmlByKey.set(key, html);
    this.characters += key.length + html.length;
    for (const oldest of this.htmlByKey.keys()) {
      if (this.characters <= this.limit) break;
      this.drop(oldest);
    }
  }

  private drop(key: string): void {
    const html = this.htmlByKey.get(key);
    if (html !== undefined) this.characters -= key.length + html.length;
    this.htmlByKey.delete(key);
  }
}
