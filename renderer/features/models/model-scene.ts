/** Draws a model on a bed. Only this module imports three.js, so the library loads on first use. */
import {
  DirectionalLight,
  GridHelper,
  HemisphereLight,
  Mesh,
  MeshLambertMaterial,
  PerspectiveCamera,
  Box3,
  Scene,
  WebGLRenderer,
} from 'three';
import { OrbitControls } from 'three/addons/controls/OrbitControls.js';
import { STLLoader } from 'three/addons/loaders/STLLoader.js';
import type { SliceSettings } from '#shared/domain/parts/schema.ts';

/** The quarter turns about X, Y and Z that put each side down. A model has Z up, and the scene has Y up. */
const TURNS = {
  bottom: [-1, 0, 0],
  top: [1, 0, 0],
  front: [0, 0, 0],
  back: [2, 0, 0],
  left: [-1, -1, 0],
  right: [-1, 1, 0],
} as const;
const QUARTER = Math.PI / 2;

export type ModelScene = ReturnType<typeof createScene>;

/** @param stl a binary STL, which is scaled to fill the canvas */
export function createScene(canvas: HTMLCanvasElement, context: WebGL2RenderingContext, stl: ArrayBuffer) {
  const geometry = new STLLoader().parse(stl).center();
  geometry.computeBoundingSphere();
  const model = new Mesh(geometry, new MeshLambertMaterial({ color: '#8fa9c4', flatShading: true }));
  model.scale.setScalar(1 / (geometry.boundingSphere?.radius ?? 1));
  const bed = new GridHelper(2, 10, '#918d83', '#918d83');
  const camera = new PerspectiveCamera(30, 1, 0.1, 20);
  camera.position.set(2.3, 2.3, 3.6);
  const lamp = new DirectionalLight('white', 1.8);
  lamp.position.set(-1, 2, 0);
  camera.add(lamp);
  const scene = new Scene().add(model, bed, camera, new HemisphereLight('white', 'grey', 1.4));
  const renderer = new WebGLRenderer({ canvas, context });
  const draw = () => renderer.render(scene, camera);

  // The wheel is left to scroll the page.
  const controls = Object.assign(new OrbitControls(camera, canvas), { enableZoom: false, enablePan: false });
  controls.addEventListener('change', draw);
  const observer = new ResizeObserver(() => {
    const { clientWidth, clientHeight } = canvas;
    renderer.setDrawingBufferSize(clientWidth, clientHeight, devicePixelRatio);
    camera.aspect = clientWidth / clientHeight;
    camera.updateProjectionMatrix();
    draw();
  });
  observer.observe(canvas);

  return {
    layDown(side: SliceSettings['down']) {
      const [x, y, z] = TURNS[side];
      model.rotation.set(x * QUARTER, y * QUARTER, z * QUARTER);
      bed.position.y = new Box3().setFromObject(model).min.y;
      draw();
    },
    /** Turns the view by angles in radians. */
    turn(left: number, up: number) {
      controls.rotateLeft(left);
      controls.rotateUp(up);
    },
    dispose() {
      observer.disconnect();
      for (const resource of [controls, geometry, model.material, bed, renderer]) resource.dispose();
    },
  };
}
