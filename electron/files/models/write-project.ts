/** Writes models as a 3MF project, in which each copy is an object with its own name and place. */
import { createWriteStream } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import type { ProjectSlicer } from '#shared/domain/files/schema.ts';
import { PICTURES, picturesOf } from './project-pictures.ts';
import type { Body, ProjectModel } from './triangles.ts';
import type { Copy } from '#shared/domain/slicing/packing.ts';

export type ProjectOptions = Readonly<{
  slicer: ProjectSlicer;
  /** The front left corner of the wipe tower, in mm. Only PrusaSlicer takes it from here. */
  tower?: Readonly<{ x: number; y: number }>;
  /** Settings for Bambu Studio or OrcaSlicer, which load them only if `application` names one of them. */
  profile?: Readonly<{ application: string; settings: Readonly<Record<string, unknown>> }>;
}>;

/** Begins the `partnumber` of an object with several bodies, which goes on with the number of triangles in each. */
export const BODIES = 'bodies';

/** A name reaches XML and G-code as it is, so it is never a person's text. */
const SAFE_NAME = /^[A-Za-z0-9]+$/;
const SCHEMAS = 'http://schemas.openxmlformats.org/package/2006';
const XML = '<?xml version="1.0" encoding="UTF-8"?>\n';
const CONTENT_TYPES = `${XML}<Types xmlns="${SCHEMAS}/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
<Default Extension="model" ContentType="application/vnd.ms-package.3dmanufacturing-3dmodel+xml"/>
<Default Extension="png" ContentType="image/png"/>
</Types>`;
const RELATIONSHIPS = `${XML}<Relationships xmlns="${SCHEMAS}/relationships">
<Relationship Target="/3D/3dmodel.model" Id="rel-1" Type="http://schemas.microsoft.com/3dmanufacturing/2013/01/3dmodel"/>
</Relationships>`;
/** A fixed time, so that the same models give the same file. */
const ENTRY = { mtime: new Date(2020, 0), forceDosTimestamp: true, compressionLevel: 1 };
const ELEMENTS_PER_CHUNK = 4_096;

/** `corners` has three positions in `vertices` for each triangle. */
type Mesh = Readonly<{ vertices: readonly string[]; corners: readonly number[]; tool: number }>;

/** A slicer takes the triangles of a 3MF for neighbours only if they share their vertices. */
function weld({ triangles, tool }: Body): Mesh {
  const positions = new Map<string, number>();
  const mm = (at: number) => Math.round((triangles[at] ?? 0) * 1e5) / 1e5;
  function positionOf(at: number): number {
    const vertex = `x="${mm(at)}" y="${mm(at + 1)}" z="${mm(at + 2)}"`;
    if (!positions.has(vertex)) positions.set(vertex, positions.size);
    return positions.get(vertex) ?? 0;
  }
  const corners: number[] = [];
  for (let at = 0; at < triangles.length; at += 9) {
    const a = positionOf(at);
    const b = positionOf(at + 3);
    const c = positionOf(at + 6);
    if (a !== b && b !== c && a !== c) corners.push(a, b, c);
  }
  return { vertices: [...positions.keys()], corners, tool };
}

const countOf = ({ corners }: Mesh) => corners.length / 3;

function* meshXml(meshes: readonly Mesh[]): Generator<string> {
  yield '<mesh><vertices>';
  for (const { vertices } of meshes) for (const vertex of vertices) yield `<vertex ${vertex}/>`;
  yield '</vertices><triangles>';
  let first = 0;
  for (const { vertices, corners } of meshes) {
    const corner = (at: number) => first + (corners[at] ?? 0);
    for (let at = 0; at < corners.length; at += 3)
      yield `<triangle v1="${corner(at)}" v2="${corner(at + 1)}" v3="${corner(at + 2)}"/>`;
    first += vertices.length;
  }
  yield '</triangles></mesh>';
}

/** A copy with the id of its object. Its meshes have the ids from `firstMesh` on, if they are objects too. */
type Placed = Copy & Readonly<{ id: number; meshes: readonly Mesh[]; firstMesh: number }>;

type Dialect = Readonly<{
  /** Attributes of the model, and its metadata. */
  head: string;
  objects: (copies: readonly Placed[]) => Iterable<string>;
  configPath: string;
  config: (copies: readonly Placed[], hasPictures: boolean) => Iterable<string>;
}>;

/** PrusaSlicer would split components into objects, so the bodies are ranges of one mesh, which each copy repeats. */
const PRUSA: Dialect = {
  // Without the version, it moves each body to the object's middle.
  head: ' xmlns:slic3rpe="http://schemas.slic3r.org/3mf/2017/06">\n<metadata name="slic3rpe:Version3mf">1</metadata>',
  *objects(copies) {
    for (const { id, name, meshes } of copies) {
      const bodies = meshes.length > 1 ? ` partnumber="${BODIES} ${meshes.map(countOf).join(' ')}"` : '';
      yield `<object id="${id}" name="${name}" type="model"${bodies}>`;
      yield* meshXml(meshes);
      yield '</object>';
    }
  },
  configPath: 'Metadata/Slic3r_PE_model.config',
  *config(copies) {
    for (const { id, name, meshes } of copies) {
      yield `<object id="${id}" instances_count="1"><metadata type="object" key="name" value="${name}"/>`;
      let first = 0;
      for (const mesh of meshes) {
        yield `<volume firstid="${first}" lastid="${(first += countOf(mesh)) - 1}">`;
        yield `<metadata type="volume" key="name" value="${name}"/>`;
        if (meshes.length > 1) yield `<metadata type="volume" key="extruder" value="${mesh.tool + 1}"/>`;
        yield '</volume>';
      }
      yield '</object>';
    }
  },
};

const setting = (key: string, value: string | number) => `<metadata key="${key}" value="${value}"/>`;

/** Bambu Studio and OrcaSlicer take each component for a part, so a mesh is written once. */
const BAMBU: Dialect = {
  head: '>\n<metadata name="BambuStudio:3mfVersion">1</metadata>',
  *objects(copies) {
    for (const [firstMesh, meshes] of new Map(copies.map((copy) => [copy.firstMesh, copy.meshes])))
      for (const [position, mesh] of meshes.entries()) {
        yield `<object id="${firstMesh + position}" type="model">`;
        yield* meshXml([mesh]);
        yield '</object>';
      }
    for (const { id, name, meshes, firstMesh } of copies) {
      yield `<object id="${id}" name="${name}" type="model"><components>`;
      for (const position of meshes.keys()) yield `<component objectid="${firstMesh + position}"/>`;
      yield '</components></object>';
    }
  },
  configPath: 'Metadata/model_settings.config',
  *config(copies, hasPictures) {
    for (const { id, name, meshes, firstMesh } of copies) {
      yield `<object id="${id}">${setting('name', name)}${setting('extruder', (meshes[0]?.tool ?? 0) + 1)}`;
      for (const [position, { tool }] of meshes.entries())
        yield `<part id="${firstMesh + position}" subtype="normal_part">${setting('name', name)}${setting('extruder', tool + 1)}</part>`;
      yield '</object>';
    }
    yield `<plate>${setting('plater_id', 1)}`;
    if (hasPictures) for (const [key, path] of Object.entries(PICTURES)) yield setting(key, path);
    for (const { id } of copies)
      yield `<model_instance>${setting('object_id', id)}${setting('instance_id', 0)}${setting('identify_id', id)}</model_instance>`;
    yield '</plate>';
  },
};

const DIALECTS: Record<ProjectSlicer, Dialect> = { prusa: PRUSA, bambu: BAMBU };

function* modelXml(
  { head, objects }: Dialect,
  copies: readonly Placed[],
  application?: string,
): Generator<string> {
  yield `${XML}<model unit="millimeter" xmlns="http://schemas.microsoft.com/3dmanufacturing/core/2015/02"${head}`;
  if (application) yield `<metadata name="Application">${application}</metadata>`;
  yield '<resources>';
  yield* objects(copies);
  yield '</resources><build>';
  for (const { id, x, y, isTurned } of copies) {
    const turn = isTurned ? '0 1 0 -1 0 0 0 0 1' : '1 0 0 0 1 0 0 0 1';
    yield `<item objectid="${id}" transform="${turn} ${x.toFixed(3)} ${y.toFixed(3)} 0"/>`;
  }
  yield '</build></model>';
}

function* inChunks(lines: Iterable<string>): Generator<Buffer> {
  const pending: string[] = [];
  for (const line of lines)
    if (pending.push(`${line}\n`) === ELEMENTS_PER_CHUNK) yield Buffer.from(pending.splice(0).join(''));
  yield Buffer.from(pending.join(''));
}

/** Blocks its thread for large models. Rejects with the system's error if the file cannot be written. */
export async function writeProject(
  path: string,
  models: readonly ProjectModel[],
  { slicer, tower, profile }: ProjectOptions,
): Promise<void> {
  let lastId = 0;
  const copies = models.flatMap((model): Placed[] => {
    const meshes = model.bodies.map(weld);
    const firstMesh = lastId + 1;
    lastId += meshes.length;
    return model.copies.map((copy) => ({ ...copy, id: ++lastId, meshes, firstMesh }));
  });
  if (!copies.every(({ name }) => SAFE_NAME.test(name))) throw new Error('An object has an unsafe name.');
  const dialect = DIALECTS[slicer];
  const entries = {
    '[Content_Types].xml': [CONTENT_TYPES],
    '_rels/.rels': [RELATIONSHIPS],
    '3D/3dmodel.model': modelXml(dialect, copies, profile?.application),
    [dialect.configPath]: [`${XML}<config>`, ...dialect.config(copies, profile !== undefined), '</config>'],
    ...(profile && { 'Metadata/project_settings.config': [JSON.stringify(profile.settings, null, 4)] }),
    ...(tower && {
      'Metadata/Prusa_Slicer_wipe_tower_information.xml': [
        `${XML}<wipe_tower_information bed_idx="0" position_x="${tower.x.toFixed(3)}" position_y="${tower.y.toFixed(3)}" rotation_deg="0"/>`,
      ],
    }),
  };
  const zip = new ZipFile();
  for (const [name, lines] of Object.entries(entries))
    zip.addReadStream(Readable.from(inChunks(lines), { objectMode: false }), name, ENTRY);
  if (profile)
    for (const [name, bytes] of Object.entries(await picturesOf(models))) zip.addBuffer(bytes, name, ENTRY);
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(path));
}
