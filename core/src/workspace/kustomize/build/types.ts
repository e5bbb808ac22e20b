/** Defines what Kustomize reads and what it builds. */

import type { Finding } from '../../../base/findings/finding';
import type { Message } from '../../../base/messages/message';
import type { MapNode, ParsedFile, Place, SequenceNode, YamlNode } from '../../../base/text/tree/node';
import type { GitOpsSource } from '../../../input/formats/gitops';

/** A step through which manifests pass before Kubernetes gets them: a kustomization, or an object of Flux or Argo CD. */
export interface Layer {
  /** The file in which the layer is written. */
  readonly path: string;
  /** The whole kustomization or object. It is undefined for an empty kustomization. */
  readonly root: MapNode | undefined;
  /** The folder that the layer renders, without a final `/`. It is empty for the working folder. */
  readonly folder: string;
  /** Set for an object of Flux or Argo CD. */
  readonly delivery?: GitOpsSource;
}

/** The files that a build can read. Builds are cached by this object. */
export interface FileTree {
  readonly paths: readonly string[];
  /** Returns a file, or why it cannot be read, or undefined if it is missing. */
  fileAt(path: string): ParsedFile | Message | undefined;
}

/** A patch that has matched an object. */
export interface AppliedPatch {
  /** The layer that lists the patch. It may be a component. */
  readonly layer: Layer;
  /** The item of `patches`, `patchesStrategicMerge` or `patchesJson6902`. */
  readonly item: YamlNode;
  /** A map is a strategic merge patch, and a list is a JSON patch. Its nodes have their places in the user's file. */
  readonly root: MapNode | SequenceNode;
}

/** A Kubernetes object as a layer renders it. */
export interface BuiltObject {
  /**
   * The result. Each key and value has the place of the text that wrote it last, so its nodes are from several files. Read
   * it with `walk.ts`, and never edit it as text.
   */
  readonly root: MapNode;
  /** The object as its file has it. */
  readonly source: MapNode;
  /** The layers that include it, the innermost first. Components that only change it are not among them. */
  readonly layers: readonly Layer[];
  /** Those of `layers` that have changed it, themselves or through their components. */
  readonly changedBy: readonly Layer[];
  /** The patches that have matched it, in the order in which they were applied. */
  readonly patches: readonly AppliedPatch[];
}

/** Something that may change a cluster, and that is not applied. */
export interface UnappliedKey {
  readonly at: Place;
  /** The key or the resource as the user wrote it, such as `replacements` or a URL without its credentials. */
  readonly name: string;
}

export interface Build {
  /** After an error, these are the objects as far as they could be built. */
  readonly objects: readonly BuiltObject[];
  /** The objects that a patch has deleted. */
  readonly deleted: readonly BuiltObject[];
  /** The paths of all files that were read, with that of the layer. */
  readonly sources: readonly string[];
  readonly gaps: readonly UnappliedKey[];
  /** The findings of all included layers too. An error means that Kustomize would fail. */
  readonly findings: readonly Finding[];
}
