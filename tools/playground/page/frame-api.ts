/** Stands in for the editor's API, with which the bridge of the report speaks. A frame is loaded once, so it needs no state. */
Object.assign(globalThis, {
  acquireVsCodeApi: () => ({
    postMessage: (message: unknown) => parent.postMessage(message, '*'),
    getState: () => undefined,
    setState: () => undefined,
  }),
});
