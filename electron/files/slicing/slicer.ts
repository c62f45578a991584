/** What each slicer's module offers. See docs/development/orders-and-parts.md#slicing. */
import type { LibraryFile, Plate, PlateObject } from '#shared/domain/files/schema.ts';
import type { SliceSettings } from '#shared/domain/parts/schema.ts';
import type { ProjectOptions } from '../models/write-project.ts';
import type { Outline, Vector } from '../slicer/hull.ts';
import type { Outlines } from '../usage/outlines.ts';
import type { Workspace } from './claims.ts';
import type { Room } from './layout.ts';
import type { Search } from './program.ts';

/** What a profile's settings mean for a plate's layout. */
export type PlateSettings = Readonly<{
  /** The part of the bed that objects may take. */
  bed: Outline;
  /** Smaller parts of other proportions, for a model that does not fit that one. */
  otherBeds: readonly Outline[];
  /** What the slicer subtracts from the project's coordinates. An X1 prints an object at Y 137 at Y 135. */
  nozzleOffset: Vector;
  maxHeightMm: number;
  maxCopies: number;
  /** Between two copies. */
  distanceMm: number;
  /** What may do instead on a full plate. */
  leastDistanceMm: number;
  /** About how far the skirt and brim reach beyond the first layer. */
  rimMm: number;
  hasSupports: boolean;
  /** Above this, the printer would hit a finished copy while it prints the next. */
  maxHeightOfSeveralMm: number;
  /** It prints one object after another, or a vase. */
  standsAlone: boolean;
  /** Its plates get a wipe tower. */
  hasTower: boolean;
  towerWidthMm: number;
}>;

/** A copy of a model, and the box that it takes on the bed. */
export type PlacedObject = PlateObject & Readonly<{ name: string }>;

/** An arranged plate. `write` makes the same 3MF of it as a download does. */
export type Project = Pick<ProjectOptions, 'tower'> &
  Readonly<{
    objects: readonly PlacedObject[];
    write: (options: ProjectOptions, path: string) => Promise<void>;
  }>;

/** A sliced file, scanned. `hasConflict` if the slicer said that paths cross. */
export type Sliced = Readonly<{
  path: string;
  version: string;
  plate: Plate;
  outlines: Outlines;
  warnings: string[];
  hasConflict: boolean;
}>;

/** A program with a profile loaded. Its functions reject with SliceError, which is `offBed` if more room may help. */
export type Session = Readonly<{
  settings: PlateSettings;
  slice: (project: Project) => Promise<Sliced>;
  /** Present if it has a better way to fill a room with copies of the model alone. */
  fitCopies?: (room: Room, copies: number) => Promise<Sliced & Readonly<{ quantity: number }>>;
}>;

export type SliceRequest = Readonly<{
  profile: LibraryFile;
  /** Of a copy of the profile's file, in the working folder. */
  profilePath: string;
  settings: SliceSettings;
  /** Writes the model as an STL, and resolves with its outline from above. */
  writeMesh: (path: string) => Promise<Outline>;
}>;

export type Slicer = Readonly<{
  search: Search;
  open: (workspace: Workspace, request: SliceRequest) => Promise<Session>;
  /** Turns the STEP file that `writeStep` writes into an STL. */
  convert?: (
    workspace: Workspace,
    writeStep: (path: string) => Promise<unknown>,
  ) => Promise<Pick<Sliced, 'path' | 'warnings'>>;
}>;
