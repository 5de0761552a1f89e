package s3

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	awss3 "github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"example.com/standins/recipetest"
)

const failed = "PreconditionFailed"

func TestConditionsOfReads(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx, bucket, key := connect(1), context.Background(), new("bucket"), new("key")
		before, after := new(time.Now().Add(-time.Hour)), new(time.Now().Add(time.Hour))
		right, wrong := etag("v"), etag("another value")
		problems := []error{expect("PUT", "")(c.PutObject(ctx, object("key", "v")))}
		for i, test := range []struct {
			conditions awss3.GetObjectInput
			want       string
		}{
			{awss3.GetObjectInput{IfMatch: right}, ""},
			{awss3.GetObjectInput{IfMatch: new(strings.Trim(*right, `"`))}, ""},
			{awss3.GetObjectInput{IfMatch: wrong}, failed},
			{awss3.GetObjectInput{IfUnmodifiedSince: before}, failed},
			{awss3.GetObjectInput{IfUnmodifiedSince: before, IfMatch: right}, ""},
			{awss3.GetObjectInput{IfNoneMatch: right}, "NotModified"},
			{awss3.GetObjectInput{IfNoneMatch: new("*")}, "NotModified"},
			{awss3.GetObjectInput{IfModifiedSince: before}, ""},
			{awss3.GetObjectInput{IfModifiedSince: after}, "NotModified"},
			{awss3.GetObjectInput{IfModifiedSince: after, IfNoneMatch: wrong}, ""},
		} {
			in := test.conditions
			in.Bucket, in.Key = bucket, key
			problems = append(problems, expect(fmt.Sprint("GET ", i), test.want)(get(ctx, c, &in)))
		}
		head := &awss3.HeadObjectInput{Bucket: bucket, Key: key, IfMatch: wrong}
		return errors.Join(append(problems, expect("HEAD", failed)(c.HeadObject(ctx, head)))...)
	})
}

func TestConditionsOfWrites(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx, bucket := connect(1), context.Background(), new("bucket")
		remove := func(key, value string) (any, error) {
			return c.DeleteObject(ctx, &awss3.DeleteObjectInput{Bucket: bucket, Key: &key, IfMatch: etag(value)})
		}
		replace := object("missing", "v")
		replace.IfMatch = etag("v")
		err := errors.Join(
			expect("PUT", "")(c.PutObject(ctx, object("a", "1"))),
			expect("PUT", "")(c.PutObject(ctx, object("b", "2"))),
			expect("PUT over nothing", "NoSuchKey")(c.PutObject(ctx, replace)),
			expect("DELETE of another value", failed)(remove("a", "2")),
		)
		batch, batchErr := c.DeleteObjects(ctx, &awss3.DeleteObjectsInput{Bucket: bucket, Delete: &types.Delete{
			Objects: []types.ObjectIdentifier{{Key: new("a"), ETag: etag("2")}, {Key: new("b"), ETag: etag("2")}},
		}})
		if batchErr != nil || len(batch.Deleted) != 1 || len(batch.Errors) != 1 || *batch.Errors[0].Code != failed {
			return fmt.Errorf("DeleteObjects: got %+v and %v, want one deletion and one failed condition", batch, batchErr)
		}
		return errors.Join(err,
			expect("DELETE", "")(remove("a", "1")),
			expect("DELETE of nothing", "NoSuchKey")(remove("b", "2")),
		)
	})
}

// upload uploads an object in parts. Change may alter the request that completes it.
func upload(c *awss3.Client, change func(*awss3.CompleteMultipartUploadInput), parts ...string) (etag *string, err error) {
	ctx, bucket, key := context.Background(), new("bucket"), new("key")
	begun, err := c.CreateMultipartUpload(ctx, &awss3.CreateMultipartUploadInput{Bucket: bucket, Key: key})
	if err != nil {
		return nil, err
	}
	list := new(types.CompletedMultipartUpload)
	for i, data := range parts {
		number := new(int32(i + 1))
		part, err := c.UploadPart(ctx, &awss3.UploadPartInput{
			Bucket: bucket, Key: key, UploadId: begun.UploadId, PartNumber: number, Body: strings.NewReader(data),
		})
		if err != nil {
			return nil, err
		}
		list.Parts = append(list.Parts, types.CompletedPart{PartNumber: number, ETag: part.ETag})
	}
	complete := &awss3.CompleteMultipartUploadInput{Bucket: bucket, Key: key, UploadId: begun.UploadId, MultipartUpload: list}
	if change != nil {
		change(complete)
	}
	done, err := c.CompleteMultipartUpload(ctx, complete)
	if err != nil {
		return nil, err
	}
	return done.ETag, nil
}

func TestUploadKeepsItsETag(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx, bucket, key := connect(1), context.Background(), new("bucket"), new("key")
		uploaded, err1 := upload(c, nil, "v")
		head, err2 := c.HeadObject(ctx, &awss3.HeadObjectInput{Bucket: bucket, Key: key})
		list, err3 := c.ListObjectsV2(ctx, &awss3.ListObjectsV2Input{Bucket: bucket})
		versions, err4 := c.ListObjectVersions(ctx, &awss3.ListObjectVersionsInput{Bucket: bucket})
		if err := errors.Join(err1, err2, err3, err4); err != nil {
			return err
		}
		for _, got := range []*string{head.ETag, list.Contents[0].ETag, versions.Versions[0].ETag} {
			if *got != *uploaded || !strings.HasSuffix(*got, `-1"`) {
				return fmt.Errorf("got the ETag %s, want %s with the number of parts", *got, *uploaded)
			}
		}

		put := func(match *string) (any, error) {
			in := object("key", "v")
			in.IfMatch = match
			return c.PutObject(ctx, in)
		}
		copyIf := func(match *string) (any, error) {
			return c.CopyObject(ctx, &awss3.CopyObjectInput{
				Bucket: bucket, Key: new("copy"), CopySource: new("bucket/key"), CopySourceIfMatch: match,
			})
		}
		replaces := func(in *awss3.CompleteMultipartUploadInput) { in.IfMatch = uploaded }
		return errors.Join(
			expect("copy with the MD5", failed)(copyIf(etag("v"))),
			expect("copy", "")(copyIf(uploaded)),
			expect("upload over it", "")(upload(c, replaces, "v")),
			expect("PUT with the MD5", failed)(put(etag("v"))),
			expect("PUT", "")(put(uploaded)),
			expect("upload over the PUT", failed)(upload(c, replaces, "v")),
			expect("PUT over the PUT", "")(put(etag("v"))),
		)
	})
}

func TestSizesAndChecksums(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx := connect(1), context.Background()
		const data = "123456789"
		right, wrong := new("y/Q5Jg=="), new("AAAAAA==") // the CRC-32 of those digits is cbf43926
		put := func(crc32, sha1 *string) (any, error) {
			in := object("key", data)
			in.ChecksumCRC32, in.ChecksumSHA1 = crc32, sha1
			return c.PutObject(ctx, in)
		}
		complete := func(part, whole *string) (any, error) {
			return upload(c, func(in *awss3.CompleteMultipartUploadInput) {
				in.MultipartUpload.Parts[0].ChecksumCRC32, in.ChecksumCRC32 = part, whole
			}, data)
		}
		large := strings.Repeat("x", smallestPart)
		return errors.Join(
			expect("wrong CRC-32", "BadDigest")(put(wrong, nil)),
			expect("wrong SHA-1", "BadDigest")(put(nil, new(strings.Repeat("A", 27)+"="))),
			expect("GET after them", "NoSuchKey")(get(ctx, c, &awss3.GetObjectInput{Bucket: new("bucket"), Key: new("key")})),
			expect("right CRC-32", "")(put(right, nil)),
			expect("wrong CRC-32 of a part", "InvalidPart")(complete(wrong, nil)),
			expect("wrong CRC-32 of an upload", "BadDigest")(complete(right, wrong)),
			expect("right CRC-32 of an upload", "")(complete(right, right)),
			expect("small part", "EntityTooSmall")(upload(c, nil, large[1:], "last")),
			expect("large part", "")(upload(c, nil, large, "last")),
		)
	})
}
