# The system that .ci/run and .ci/slow expect: Debian 12 with Go, Node.js and micromamba. They install the rest.
FROM node:20-bookworm
COPY --from=golang:1.26.8-bookworm /usr/local/go /usr/local/go
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
ENV PATH=/usr/local/go/bin:$PATH DEBIAN_FRONTEND=noninteractive

# The clone belongs to a user of the host.
RUN git config --system safe.directory '*'

# Some checks mount overlays on these directories, which therefore can't be in the container's own overlay.
VOLUME /root /tmp
WORKDIR /seedbed
