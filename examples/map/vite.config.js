import vue from '@vitejs/plugin-vue';

export default {
  plugins: [vue({ template: { compilerOptions: { isCustomElement: (tag) => tag.startsWith('seatkeeper-') } } })],
  build: { rollupOptions: { input: ['index.html', 'react.html', 'vue.html'] } },
};
