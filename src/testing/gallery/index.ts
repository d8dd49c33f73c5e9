export { STAGE_GALLERY_CASES, StageGallery } from './StageGallery';
