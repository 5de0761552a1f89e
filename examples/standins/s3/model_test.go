package s3

import (
	"context"
	"errors"
	"fmt"
	"testing"

	awss3 "github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/aws-sdk-go-v2/service/s3/types"

	"example.com/standins/recipetest"
)

// expect returns a function that compares the error of a call with a code.
func expect(call, want string) func(any, error) error {
	return func(_ any, err error) error {
		if code(err) != want {
			return fmt.Errorf("%s: got %q, want %q", call, code(err), want)
		}
		return nil
	}
}

func TestCreateOnlyOnce(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx := connect(1), context.Background()
		first, second := object("key", "1"), object("key", "2")
		first.IfNoneMatch, second.IfNoneMatch = new("*"), new("*")
		return errors.Join(
			expect("first PUT", "")(c.PutObject(ctx, first)),
			expect("second PUT", "PreconditionFailed")(c.PutObject(ctx, second)),
		)
	})
}

// The documentation lists these differences from S3.
func TestDifferences(t *testing.T) {
	recipetest.Script(t, add, func() error {
		c, ctx, bucket, key := connect(1), context.Background(), new("bucket"), new("key")
		lifecycle := &awss3.PutBucketLifecycleConfigurationInput{
			Bucket: bucket,
			LifecycleConfiguration: &types.BucketLifecycleConfiguration{Rules: []types.LifecycleRule{
				{Status: types.ExpirationStatusEnabled, Expiration: &types.LifecycleExpiration{Days: new(int32(1))}},
			}},
		}
		upload, err := c.CreateMultipartUpload(ctx, &awss3.CreateMultipartUploadInput{Bucket: bucket, Key: key})
		if err != nil {
			return err
		}
		return errors.Join(
			expect("PUT", "")(c.PutObject(ctx, object("key", "v"))),
			expect("copy of a part", "MissingContentLength")(c.UploadPartCopy(ctx, &awss3.UploadPartCopyInput{
				Bucket: bucket, Key: key, UploadId: upload.UploadId, PartNumber: new(int32(1)), CopySource: new("bucket/key"),
			})),
			expect("lifecycle rules", "BucketAlreadyExists")(c.PutBucketLifecycleConfiguration(ctx, lifecycle)),
		)
	})
}
