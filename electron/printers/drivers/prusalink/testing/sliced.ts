/** A file for an MMU, which the real Pi and the simulated one must describe alike. */
export const PICTURE = Buffer.from('\x89PNG\r\n\x1a\n a picture', 'latin1');
const ENCODED = PICTURE.toString('base64');

export const SLICED = Buffer.from(`; thumbnail begin 640x480 ${ENCODED.length}
; ${ENCODED}
; thumbnail end
M73 P5 R1
M83
M221 S95
${'G1 X1 E0.001\n'.repeat(900)}; filament used [mm] = 0.00, 1200.50, 300.00
; filament used [g] = 0.00, 3.58, 0.91
; estimated printing time (normal mode) = 1m 0s
; filament_type = PLA;PLA;PETG
`);

export const DESCRIPTION = {
  sizeBytes: SLICED.length,
  estimateSeconds: 60,
  filaments: [
    { tool: 1, material: 'PLA', colourHex: null, weightMg: 3580, lengthMm: 1200.5 },
    { tool: 2, material: 'PETG', colourHex: null, weightMg: 910, lengthMm: 300 },
  ],
};
