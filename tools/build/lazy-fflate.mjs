// An esbuild plugin that loads fflate at its first use. It fills its tables when it loads, which would delay every start.

const contents = ['deflateSync', 'strFromU8', 'strToU8']
  .map((name) => `export const ${name} = (...args) => require('../lib/browser.cjs').${name}(...args);`)
  .join('\n');

export const lazyFflate = {
  name: 'lazy-fflate',
  setup: (build) => build.onLoad({ filter: /fflate.esm.browser\.js$/ }, () => ({ contents })),
};
