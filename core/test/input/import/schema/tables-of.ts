import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { readOtherSql, readPasted } from '#core/input/import/read';
import { schemaOf } from '#core/input/import/schema/schema';

/** The schema of files by their names, with its warnings in English. */
export function schemaIn(files: Readonly<Record<string, string>>) {
  const schema = schemaOf(
    Object.entries(files).map(([path, text]) => {
      const read = readPasted(text) ?? readOtherSql(path, text);
      assert.ok(read?.ok, `${path}: ${JSON.stringify(read)}`);
      return { path, parts: read.result };
    }),
  );
  return { ...schema, warnings: schema.warnings.map((one) => render(one, 'en')) };
}

/** The tables of one text, all of whose statements must apply. */
export function tablesOf(text: string) {
  const { tables, warnings } = schemaIn({ 'a.sql': text });
  assert.deepEqual(warnings, []);
  return tables;
}
