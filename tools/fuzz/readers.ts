import { json } from './json';
import { quantities } from './quantities';
import type { Reader } from './reader';
import { schema } from './schema';
import { sql } from './sql';
import { toml } from './toml';
import { yaml } from './yaml';

/** All that can be asked for with `--only`. */
export const readers: readonly Reader[] = [yaml, toml, json, sql, schema, quantities];
