/**
 * Encodes a certificate's subject as a single URI in its subject alternative name. Parts are percent-encoded,
 * so IDs may contain any character.
 */

export type LeafName = Readonly<{ clusterId: string; epoch: number; node: string }>;
export type AuthorityName = Readonly<{ clusterId: string; generation: number }>;

const LEAF = /^URI:printraft:([^/,\s"]+)\/(\d{1,15})\/([^/,\s"]+)$/;
const AUTHORITY = /^URI:printraft-authority:([^/,\s"]+)\/(\d{1,15})$/;
const ISSUER = /^CN=PrintRaft authority (\d{1,15})$/m;

/** Throws URIError on an id that is not well-formed Unicode. */
export function leafUri({ clusterId, epoch, node }: LeafName): string {
  return `printraft:${encode(clusterId)}/${epoch}/${encode(node)}`;
}

export function authorityUri({ clusterId, generation }: AuthorityName): string {
  return `printraft-authority:${encode(clusterId)}/${generation}`;
}

export function authorityCommonName(generation: number): string {
  return `PrintRaft authority ${generation}`;
}

/** Parses `X509Certificate.subjectAltName`. Returns null unless it is exactly one PrintRaft URI. */
export function parseLeafName(subjectAltName: string | undefined): LeafName | null {
  const [, clusterId, epoch, node] = LEAF.exec(subjectAltName ?? '') ?? [];
  if (clusterId === undefined || epoch === undefined || node === undefined) return null;
  const decoded = { clusterId: decode(clusterId), node: decode(node) };
  if (decoded.clusterId === null || decoded.node === null) return null;
  return { clusterId: decoded.clusterId, epoch: Number(epoch), node: decoded.node };
}

/** Like `parseLeafName`, for a CA certificate. */
export function parseAuthorityName(subjectAltName: string | undefined): AuthorityName | null {
  const [, encoded, generation] = AUTHORITY.exec(subjectAltName ?? '') ?? [];
  if (encoded === undefined || generation === undefined) return null;
  const clusterId = decode(encoded);
  return clusterId === null ? null : { clusterId, generation: Number(generation) };
}

/**
 * Returns the CA generation that a certificate names as its issuer. Unverified: use it only to look up the
 * key.
 */
export function parseIssuerGeneration(issuer: string): number | null {
  const generation = ISSUER.exec(issuer)?.[1];
  return generation === undefined ? null : Number(generation);
}

/** Also encodes apostrophes, which would make Node quote the name. */
function encode(part: string): string {
  return encodeURIComponent(part).replaceAll("'", '%27');
}

function decode(part: string): string | null {
  try {
    return decodeURIComponent(part);
  } catch {
    return null;
  }
}
