import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import { build } from 'esbuild';

export interface Site {
  readonly url: string;
  /** How often a path was asked for. */
  readonly requests: (path: string) => number;
  readonly close: () => void;
}

/** The bundles for a browser on an address of this machine alone, with an empty page to load them from. */
export async function serveBundles(): Promise<Site> {
  const worker = await build({ entryPoints: ['server/test/browser/worker.ts'], bundle: true, write: false });
  const bundles = new Map([
    ['/worker.js', worker.outputFiles[0]?.text],
    ['/server.js', readFileSync('dist/server.js', 'utf8')],
  ]);
  const asked: string[] = [];
  const server: Server = createServer((request, response) => {
    asked.push(request.url ?? '');
    const bundle = bundles.get(request.url ?? '');
    if (bundle !== undefined) {
      response.setHeader('content-type', 'text/javascript');
      response.setHeader('cache-control', 'no-store');
      response.end(bundle);
    } else {
      response.setHeader('content-type', 'text/html');
      response.end('<!DOCTYPE html><title>Regionwise</title>');
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return {
    url: `http://127.0.0.1:${address.port}/`,
    requests: (path) => asked.filter((one) => one === path).length,
    close: () => server.close(),
  };
}
