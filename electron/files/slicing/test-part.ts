/** Tries a profile on this workstation's program, by slicing two small blocks as any plate is sliced. */
import { writeFile } from 'node:fs/promises';
import { canUse, neededVersion, slicerOf, toolsOf } from '#shared/domain/files/profiles.ts';
import type { LibraryFile } from '#shared/domain/files/schema.ts';
import { AS_DRAWN } from '#shared/domain/parts/schema.ts';
import { encodeStl } from '../models/stl.ts';
import { outlineOf, type Triangles } from '../models/triangles.ts';
import { writeProject } from '../models/write-project.ts';
import { sliceArranged } from './arranged.ts';
import type { Workspace } from './claims.ts';
import { roomIn } from './layout.ts';
import { SliceError } from './program.ts';
import { openProfile } from './slicers.ts';

/** Unequal sides show a block that has been turned. */
const WIDTH_MM = 20;
const DEPTH_MM = 12;
/** Of each colour. */
const HEIGHT_MM = 3;
/** The corners of a block's triangles. The bits of a corner's number say whether it is right, behind and on top. */
const CORNERS = Array.from('023031457476015054267273046062137175', Number);

const block = (level: number): Triangles =>
  Float32Array.from(
    CORNERS.flatMap((corner) => [
      (corner & 1) * WIDTH_MM,
      ((corner >> 1) & 1) * DEPTH_MM,
      (level + (corner >> 2)) * HEIGHT_MM,
    ]),
  );

function requireUsable(version: string, profile: LibraryFile): void {
  if (!canUse(slicerOf(profile), version, profile))
    throw new SliceError({ code: 'oldSlicer', detail: neededVersion(profile) });
}

/** Resolves with the version that the sliced file states. Rejects like `carryOut`. */
export async function sliceTestPart(workspace: Workspace, profile: LibraryFile): Promise<string> {
  if (workspace.version !== '') requireUsable(workspace.version, profile);
  async function writeMesh(path: string) {
    await writeFile(path, encodeStl(block(0)));
    return outlineOf(block(0));
  }
  const session = await openProfile(workspace, { profile, settings: AS_DRAWN, writeMesh });
  const bodies = toolsOf(profile).map((tool, level) => ({ tool, triangles: block(level) }));
  const { version } = await sliceArranged(session, {
    room: roomIn(session.settings.bed),
    colours: bodies.length,
    wanted: [
      {
        sizeMm: [WIDTH_MM, DEPTH_MM, HEIGHT_MM * bodies.length],
        names: session.settings.standsAlone ? ['test1'] : ['test1', 'test2'],
      },
    ],
    write: (placed, options, path) =>
      writeProject(
        path,
        placed.map(({ copies }) => ({ bodies, copies })),
        options,
      ),
  });
  requireUsable(version, profile);
  return version;
}
