import { build } from 'esbuild';

/** Bundles the script of the report page. Every build gets the same bytes, because the playground allows it by its hash. */
export async function buildReportScript() {
  const { outputFiles, metafile } = await build({
    entryPoints: ['server/src/report/browser/main.ts'],
    bundle: true,
    write: false,
    metafile: true,
    minify: true,
    format: 'iife',
    target: 'es2022',
    tsconfig: 'tsconfig.base.json',
  });
  return { text: outputFiles[0].text, inputs: Object.keys(metafile.inputs) };
}
